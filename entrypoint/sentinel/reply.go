package sentinel

import "strconv"

// reply is written in the protocol of its client.
type reply struct {
	text  []byte
	resp3 bool
}

func (r *reply) line(kind byte, text string) {
	r.text = append(append(append(r.text, kind), text...), "\r\n"...)
}

func (r *reply) status(text string) { r.line('+', text) }
func (r *reply) fail(text string)   { r.line('-', text) }
func (r *reply) number(n int)       { r.line(':', strconv.Itoa(n)) }
func (r *reply) array(n int)        { r.line('*', strconv.Itoa(n)) }

func (r *reply) bulk(text string) {
	r.line('$', strconv.Itoa(len(text)))
	r.text = append(append(r.text, text...), "\r\n"...)
}

// verbatim is text for people.
func (r *reply) verbatim(text string) {
	if !r.resp3 {
		r.bulk(text)
		return
	}
	r.line('=', strconv.Itoa(len(text)+len("txt:")))
	r.text = append(append(append(r.text, "txt:"...), text...), "\r\n"...)
}

func (r *reply) null() {
	if r.resp3 {
		r.line('_', "")
	} else {
		r.line('$', "-1")
	}
}

// pairs begins a map of n names and values.
func (r *reply) pairs(n int) {
	if r.resp3 {
		r.line('%', strconv.Itoa(n))
	} else {
		r.array(2 * n)
	}
}

func (r *reply) fields(all []string) {
	r.pairs(len(all) / 2)
	for _, text := range all {
		r.bulk(text)
	}
}

// push begins a message to a subscriber.
func (r *reply) push(n int) {
	if r.resp3 {
		r.line('>', strconv.Itoa(n))
	} else {
		r.array(n)
	}
}
