timeouts: {hold: five seconds}
