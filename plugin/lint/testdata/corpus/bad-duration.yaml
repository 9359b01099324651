timeouts: {hold: 5}
