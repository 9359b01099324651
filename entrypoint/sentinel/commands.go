package sentinel

import (
	"context"
	"fmt"
	"os"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
)

// command is a command of Sentinels.
type command struct {
	args            int // the minimum number of arguments, including the name; negative: the exact number
	run             func(c *client, ctx context.Context, r *reply, args []string)
	beforeLogin     bool // allowed before the login
	whileSubscribed bool // allowed for a RESP2 client that has subscribed
	admin           bool // for the default user only
}

var commands, subcommands, clientSubcommands map[string]command

func init() { // the tables refer to commands that refer to the tables
	commands = map[string]command{
		"ping":         {args: 1, run: (*client).ping, whileSubscribed: true},
		"hello":        {args: 1, run: (*client).hello, beforeLogin: true},
		"auth":         {args: 2, run: (*client).auth, beforeLogin: true},
		"info":         {args: 1, run: (*client).info},
		"role":         {args: -1, run: (*client).role},
		"command":      {args: 1, run: (*client).command},
		"acl":          {args: 2, run: (*client).acl},
		"subscribe":    {args: 2, run: (*client).subscribe, whileSubscribed: true},
		"psubscribe":   {args: 2, run: (*client).subscribe, whileSubscribed: true},
		"unsubscribe":  {args: 1, run: (*client).subscribe, whileSubscribed: true},
		"punsubscribe": {args: 1, run: (*client).subscribe, whileSubscribed: true},
		"publish": {args: -3, run: func(_ *client, _ context.Context, r *reply, args []string) {
			if args[1] == "__sentinel__:hello" { // from a Sentinel outside the release
				r.number(1)
				return
			}
			r.fail("ERR Only HELLO messages are accepted by Sentinel instances.")
		}},
	}
	list := func(fields func(v *View, encrypted bool) [][]string) func(c *client, ctx context.Context, r *reply, args []string) {
		return func(c *client, _ context.Context, r *reply, _ []string) {
			all := fields(c.server.View(), c.encrypted)
			r.array(len(all))
			for _, fields := range all {
				r.fields(fields)
			}
		}
	}
	nodes := func(nodes func(v *View) []Node, fields func(v *View, n Node, encrypted bool) []string) func(v *View, encrypted bool) [][]string {
		return func(v *View, encrypted bool) (all [][]string) {
			for _, n := range nodes(v) {
				all = append(all, fields(v, n, encrypted))
			}
			return all
		}
	}
	masters := list(func(v *View, encrypted bool) [][]string {
		if v.Master.Host == "" {
			return nil
		}
		return [][]string{v.master(encrypted)}
	})
	replicas := list(nodes(func(v *View) []Node { return v.Replicas }, (*View).replica))
	values := func(_ *client, _ context.Context, r *reply, _ []string) {
		r.fail("ERR the values of the Helm release decide that")
	}
	subcommands = map[string]command{
		"masters": {args: -2, run: masters}, "primaries": {args: -2, run: masters},
		"master": {args: -3, run: named((*client).master)}, "primary": {args: -3, run: named((*client).master)},
		"replicas": {args: -3, run: named(replicas)}, "slaves": {args: -3, run: named(replicas)},
		"sentinels":               {args: -3, run: named(list(nodes(func(v *View) []Node { return v.Sentinels }, (*View).sentinel)))},
		"get-master-addr-by-name": {args: -3, run: (*client).address}, "get-primary-addr-by-name": {args: -3, run: (*client).address},
		"is-master-down-by-addr": {args: -6, run: (*client).isDown}, "is-primary-down-by-addr": {args: -6, run: (*client).isDown},
		"ckquorum":        {args: -3, run: named((*client).quorum)},
		"myid":            {args: -2, run: func(c *client, _ context.Context, r *reply, _ []string) { r.bulk(c.server.options.ID) }},
		"failover":        {args: 3, run: named((*client).failover), admin: true},
		"reset":           {args: -3, run: (*client).reset, admin: true},
		"flushconfig":     {args: -2, run: func(_ *client, _ context.Context, r *reply, _ []string) { r.status("OK") }, admin: true},
		"pending-scripts": {args: -2, run: func(_ *client, _ context.Context, r *reply, _ []string) { r.array(0) }},
		"set":             {args: 5, run: named(values), admin: true},
		"monitor":         {args: -6, run: values, admin: true},
		"remove":          {args: -3, run: named(values), admin: true},
	}
	done := func(_ *client, _ context.Context, r *reply, _ []string) { r.status("OK") }
	clientSubcommands = map[string]command{
		"id":      {args: -2, run: func(c *client, _ context.Context, r *reply, _ []string) { r.number(c.id) }},
		"setname": {args: -3, run: (*client).setName},
		"getname": {args: -2, run: func(c *client, _ context.Context, r *reply, _ []string) {
			if name := c.name.Load(); name != nil && *name != "" {
				r.bulk(*name)
			} else {
				r.null()
			}
		}},
		"setinfo": {args: -4, run: done}, "no-evict": {args: -3, run: done}, "no-touch": {args: -3, run: done},
		"info": {args: -2, run: func(c *client, _ context.Context, r *reply, _ []string) { r.verbatim(c.describe()) }},
		"list": {args: 2, run: func(c *client, _ context.Context, r *reply, _ []string) {
			var all strings.Builder
			for _, other := range c.server.list() {
				all.WriteString(other.describe())
			}
			r.verbatim(all.String())
		}, admin: true},
	}
}

// answer runs a command, and reports whether the connection stays open.
func (c *client) answer(ctx context.Context, args []string) bool {
	r := reply{resp3: c.resp3}
	name := strings.ToLower(args[0])
	if name == "quit" {
		_ = c.write([]byte("+OK\r\n"))
		return false
	}
	cmd, known := commands[name]
	if more := map[string]map[string]command{"sentinel": subcommands, "client": clientSubcommands}[name]; more != nil {
		if len(args) > 1 {
			name += "|" + strings.ToLower(args[1])
			cmd, known = more[strings.ToLower(args[1])]
		} else {
			cmd, known = command{args: 2}, true
		}
	}
	login := c.login.Load()
	switch {
	case login == nil && !cmd.beforeLogin:
		r.fail("NOAUTH Authentication required.")
	case !known && strings.Contains(name, "|"):
		r.fail(fmt.Sprintf("ERR unknown subcommand '%.128s'. Try %s HELP.", args[1], strings.ToUpper(args[0])))
	case !known:
		r.fail(fmt.Sprintf("ERR unknown command '%.128s', with args beginning with: %s", printable(args[0]), quoted(args[1:])))
	case cmd.args > len(args), cmd.args < 0 && -cmd.args != len(args):
		r.fail("ERR wrong number of arguments for '" + name + "' command")
	case cmd.admin && login.user != "default":
		r.fail("NOPERM User " + login.user + " has no permissions to run the '" + name + "' command")
	case !r.resp3 && !cmd.whileSubscribed && len(c.channels)+len(c.patterns) > 0:
		r.fail("ERR Can't execute '" + name + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context")
	default:
		// Nothing that the client subscribes to comes before the answer.
		c.mu.Lock()
		defer c.mu.Unlock()
		cmd.run(c, ctx, &r, args)
		return c.send(r.text) == nil
	}
	return c.write(r.text) == nil
}

// printable keeps a client's bytes from ending the line of an error.
func printable(text string) string {
	return strings.Map(func(r rune) rune {
		if r == '\r' || r == '\n' {
			return ' '
		}
		return r
	}, text)
}

func quoted(args []string) string {
	var all strings.Builder
	for _, arg := range args {
		if all.Len() < 128 {
			fmt.Fprintf(&all, "'%.128s' ", printable(arg))
		}
	}
	return all.String()
}

// named wraps a command that has the master's name as an argument.
func named(run func(c *client, ctx context.Context, r *reply, args []string)) func(c *client, ctx context.Context, r *reply, args []string) {
	return func(c *client, ctx context.Context, r *reply, args []string) {
		if v := c.server.View(); args[2] != v.Name || v.Master.Host == "" {
			r.fail("ERR No such master with that name")
			return
		}
		run(c, ctx, r, args)
	}
}

func (c *client) master(_ context.Context, r *reply, _ []string) {
	r.fields(c.server.View().master(c.encrypted))
}

func (c *client) address(_ context.Context, r *reply, args []string) {
	v := c.server.View()
	if args[2] != v.Name || v.Master.Host == "" {
		if r.resp3 {
			r.null()
		} else {
			r.line('*', "-1")
		}
		return
	}
	r.array(2)
	r.bulk(v.Master.Host)
	r.bulk(v.Master.port(c.encrypted))
}

func (c *client) isDown(_ context.Context, r *reply, args []string) {
	v, down := c.server.View(), 0
	if v.Master.Down && args[2] == v.Master.Host && args[3] == v.Master.port(c.encrypted) {
		down = 1
	}
	r.array(3)
	r.number(down)
	r.bulk("*")
	r.number(0)
}

func (c *client) quorum(_ context.Context, r *reply, _ []string) {
	v := c.server.View()
	usable, all := v.usable(), v.Voters
	switch {
	case usable < v.Quorum:
		r.fail(fmt.Sprintf("NOQUORUM %d usable Sentinels. Not enough available Sentinels to reach the specified quorum for this master", usable))
	case usable <= all/2:
		r.fail(fmt.Sprintf("NOQUORUM %d usable Sentinels. Not enough available Sentinels to reach the majority and authorize a failover", usable))
	default:
		r.status(fmt.Sprintf("OK %d usable Sentinels. Quorum and failover authorization can be reached", usable))
	}
}

func (c *client) failover(ctx context.Context, r *reply, _ []string) {
	if err := c.server.options.Failover(ctx); err != nil {
		r.fail(printable(err.Error()))
		return
	}
	r.status("OK")
}

// reset does nothing: pods that are gone are not listed anyway.
func (c *client) reset(_ context.Context, r *reply, args []string) {
	matches, _ := path.Match(args[2], c.server.View().Name)
	r.number(map[bool]int{true: 1}[matches])
}

func (c *client) ping(_ context.Context, r *reply, args []string) {
	switch {
	case len(args) > 2:
		r.fail("ERR wrong number of arguments for 'ping' command")
	case !r.resp3 && len(c.channels)+len(c.patterns) > 0:
		r.array(2)
		r.bulk("pong")
		r.bulk(strings.Join(args[1:], ""))
	case len(args) == 2:
		r.bulk(args[1])
	default:
		r.status("PONG")
	}
}

const wrongPassword = "WRONGPASS invalid username-password pair or user is disabled."

func (c *client) logIn(user, password string) bool {
	accepted := c.server.options.Users.Accepts(user, password)
	if accepted {
		c.login.Store(&login{user: user, password: password})
	}
	return accepted
}

func (c *client) auth(_ context.Context, r *reply, args []string) {
	user := "default"
	if len(args) == 3 {
		user = args[1]
	}
	switch {
	case len(args) > 3:
		r.fail("ERR syntax error")
	case len(args) == 2 && c.server.options.Users.Accepts("default", ""):
		r.fail("ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?")
	case c.logIn(user, args[len(args)-1]):
		r.status("OK")
	default:
		r.fail(wrongPassword)
	}
}

func (c *client) hello(_ context.Context, r *reply, args []string) {
	resp3, name, options := c.resp3, (*string)(nil), args[min(2, len(args)):]
	if len(args) > 1 {
		version, err := strconv.Atoi(args[1])
		if err != nil {
			r.fail("ERR Protocol version is not an integer or out of range")
			return
		}
		if version != 2 && version != 3 {
			r.fail("NOPROTO unsupported protocol version")
			return
		}
		resp3 = version == 3
	}
	for len(options) > 0 {
		switch option := strings.ToLower(options[0]); {
		case option == "auth" && len(options) > 2:
			if !c.logIn(options[1], options[2]) {
				r.fail(wrongPassword)
				return
			}
			options = options[3:]
		case option == "setname" && len(options) > 1:
			name, options = &options[1], options[2:]
		default:
			r.fail(fmt.Sprintf("ERR Syntax error in HELLO option '%.128s'", printable(options[0])))
			return
		}
	}
	if c.login.Load() == nil {
		r.fail("NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time")
		return
	}
	if name != nil && len(*name) <= maxName {
		c.name.Store(name)
	}
	c.resp3, r.resp3 = resp3, resp3
	r.pairs(6)
	for _, text := range []string{"server", c.server.options.Engine, "version", c.server.options.Version, "proto"} {
		r.bulk(text)
	}
	r.number(map[bool]int{false: 2, true: 3}[resp3])
	r.bulk("id")
	r.number(c.id)
	for _, text := range []string{"mode", "sentinel", "modules"} {
		r.bulk(text)
	}
	r.array(0)
}

func (c *client) setName(_ context.Context, r *reply, args []string) {
	if len(args[2]) > maxName || strings.ContainsFunc(args[2], func(char rune) bool { return char < '!' || char > '~' }) {
		r.fail("ERR Client names cannot contain spaces, newlines or special characters.")
		return
	}
	c.name.Store(&args[2])
	r.status("OK")
}

func (c *client) describe() string {
	name, user := "", ""
	if n := c.name.Load(); n != nil {
		name = *n
	}
	if l := c.login.Load(); l != nil {
		user = l.user
	}
	return fmt.Sprintf("id=%d addr=%s laddr=%s name=%s user=%s\n", c.id, c.raw.RemoteAddr(), c.raw.LocalAddr(), name, user)
}

func (c *client) acl(_ context.Context, r *reply, args []string) {
	if !strings.EqualFold(args[1], "whoami") {
		r.fail("ERR the values of the Helm release decide that")
		return
	}
	r.bulk(c.login.Load().user)
}

// command has no details: clients ask for them to show help.
func (c *client) command(_ context.Context, r *reply, args []string) {
	switch {
	case len(args) > 1 && strings.EqualFold(args[1], "count"):
		r.number(len(commands) + 2)
	case len(args) > 1 && strings.EqualFold(args[1], "docs"):
		r.pairs(0)
	default:
		r.array(0)
	}
}

func (c *client) role(_ context.Context, r *reply, _ []string) {
	v := c.server.View()
	r.array(2)
	r.bulk("sentinel")
	if v.Master.Host == "" {
		r.array(0)
		return
	}
	r.array(1)
	r.bulk(v.Name)
}

func (c *client) info(_ context.Context, r *reply, args []string) {
	v, o := c.server.View(), &c.server.options
	status, masters := "ok", 0
	if v.Master.Down {
		status = "odown"
	}
	if v.Master.Host != "" {
		masters = 1
	}
	version := "redis_version:" + o.Version
	if o.Engine == "valkey" {
		version = "redis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:" + o.Version
	}
	up := int(time.Since(c.server.began).Seconds())
	mode := "redis_mode"
	if o.Engine == "valkey" {
		mode = "server_mode"
	}
	sections := []struct{ name, text string }{
		{"Server", fmt.Sprintf("%s\r\n%s:sentinel\r\nprocess_id:%d\r\nrun_id:%s\r\ntcp_port:%d\r\nuptime_in_seconds:%d\r\nuptime_in_days:%d\r\n", version, mode, os.Getpid(), o.ID, o.Port, up, up/86400)},
		{"Clients", fmt.Sprintf("connected_clients:%d\r\nmaxclients:%d\r\n", len(c.server.list()), maxClients)},
		{"Sentinel", fmt.Sprintf("sentinel_masters:%d\r\nsentinel_tilt:0\r\nsentinel_tilt_since_seconds:-1\r\nsentinel_running_scripts:0\r\nsentinel_scripts_queue_length:0\r\nsentinel_simulate_failure_flags:0\r\n", masters)},
	}
	if masters == 1 {
		sections[2].text += fmt.Sprintf("master0:name=%s,status=%s,address=%s,slaves=%d,sentinels=%d\r\n", v.Name, status, v.Master.address(c.encrypted), len(v.Replicas), 1+len(v.Sentinels))
	}
	var text []string
	for _, section := range sections {
		if wanted := func(arg string) bool {
			return strings.EqualFold(arg, section.name) || slices.Contains([]string{"all", "everything", "default"}, strings.ToLower(arg))
		}; len(args) == 1 || slices.ContainsFunc(args[1:], wanted) {
			text = append(text, "# "+section.name+"\r\n"+section.text)
		}
	}
	r.verbatim(strings.Join(text, "\r\n"))
}

// subscribe changes the client's subscriptions.
func (c *client) subscribe(_ context.Context, r *reply, args []string) {
	kind := strings.ToLower(args[0])
	list := &c.channels
	if kind[0] == 'p' {
		list = &c.patterns
	}
	names, ends := args[1:], strings.Contains(kind, "unsubscribe")
	if len(names) == 0 {
		if names = slices.Clone(*list); len(names) == 0 {
			r.push(3)
			r.bulk(kind)
			r.null()
			r.number(len(c.channels) + len(c.patterns))
		}
	}
	for _, name := range names {
		*list = slices.DeleteFunc(*list, func(other string) bool { return other == name })
		if !ends && len(*list) < maxChannels && len(name) <= maxName {
			*list = append(*list, name)
		}
		r.push(3)
		r.bulk(kind)
		r.bulk(name)
		r.number(len(c.channels) + len(c.patterns))
	}
}

const (
	// maxChannels is how many channels, and how many patterns, a client may have: more than Sentinels use.
	maxChannels = 30
	// maxName is longer than any name of these, and of clients.
	maxName = 128
)
