package peer

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/netip"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/helm-valkey/helm-valkey/entrypoint/cluster"
)

// Host is a peer's name and its addresses. Without addresses and without Absent, it is not known whether the pod exists.
type Host struct {
	Name      string // "" for an address that only a Service lists
	Addresses []string
	Absent    bool // DNS has confirmed that the name does not exist
	Witness   bool // the pod has a vote and no data
}

// Pod returns the pod's name: the first label of its host name.
func (h Host) Pod() string { return PodOf(h.Name) }

// PodOf returns the pod of a host name: the first label.
func PodOf(name string) string {
	pod, _, _ := strings.Cut(name, ".")
	return pod
}

// Directory lists the other pods of the release: the expected ones, and those that only the headless Services list,
// because replicas can be scaled while pods run.
type Directory struct {
	Self      string // this pod's name
	Address   string // this pod's address
	PeersFile string
	Witnesses string // file with the names of the pods that have a vote and no data; "" if there are none
	Shard     string // lists only the pods of this shard; "" if the release has no shards
	MayGrow   bool   // also lists the pods of the other architecture: see Growth
	Services  []string
	Previous  []string // headless Services of the release's pods under another architecture
	HostsFile string
}

const lookupTimeout = 2 * time.Second

// Names returns the host names of all expected pods with data, including this one.
func (d Directory) Names() ([]string, error) {
	names, err := readHosts(d.PeersFile)
	if d.Shard != "" {
		names = slices.DeleteFunc(names, func(name string) bool { return cluster.Shard(name) != d.Shard })
	}
	return names, err
}

// witnesses returns the host names of the pods that have a vote and no data.
func (d Directory) witnesses() ([]string, error) {
	if d.Shard != "" {
		all, err := Shards(d.PeersFile)
		return WitnessesOf(d.Shard, all), err
	}
	names, err := readHosts(d.Witnesses)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil // the file is gone once Sentinels are disabled
	}
	return names, err
}

func readHosts(file string) ([]string, error) {
	if file == "" {
		return nil, nil
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return nil, fmt.Errorf("read a list of pods: %w", err)
	}
	return strings.Fields(string(content)), nil
}

// Survey is the result of looking up all names.
type Survey struct {
	Hosts   []Host // the other pods
	Listed  bool   // the Services list this pod, so pods that they do not list do not exist
	Nothing bool   // no name of the release resolves
	Partial bool   // the lookup of a Service failed: it may list more pods
	// Previous is one of Directory.Previous that still has pods, or "".
	Previous string
	Growth   Growth
}

// Survey looks up all peers.
func (d Directory) Survey(ctx context.Context) (Survey, error) {
	names, err := d.Names()
	if err != nil {
		return Survey{}, err
	}
	witnesses, err := d.witnesses()
	if err != nil {
		return Survey{}, err
	}
	growth, others, err := ReadGrowth(d.PeersFile)
	if err != nil {
		return Survey{}, err
	}
	if d.MayGrow {
		names = append(names, others...)
		if growth == Prepared {
			witnesses = nil // they don't vote yet
		}
	}
	all := slices.Concat(names, witnesses, d.Services, d.Previous)
	found := make([]Host, len(all))
	each(len(all), func(i int) { found[i] = d.Lookup(ctx, all[i]) })
	named := len(names) + len(witnesses)
	hosts, services, previous := found[:named:named], found[named:named+len(d.Services)], found[named+len(d.Services):]
	for i := range witnesses {
		hosts[len(names)+i].Witness = true
	}

	s := Survey{Nothing: true, Growth: growth}
	for _, service := range previous {
		if len(service.Addresses) > 0 {
			s.Previous = service.Pod()
		}
		s.Partial = s.Partial || len(service.Addresses) == 0 && !service.Absent
	}
	known := map[string]bool{d.Address: true}
	own := []string{d.Address}
	for _, host := range hosts {
		if host.Pod() == d.Self {
			// This name is in the pod's /etc/hosts, so it says nothing about DNS.
			own = append(own, host.Addresses...)
		} else {
			s.Nothing = s.Nothing && host.Absent
		}
		for _, address := range host.Addresses {
			known[address] = true
		}
	}
	s.Hosts = slices.DeleteFunc(hosts, func(h Host) bool { return h.Pod() == d.Self })
	s.Listed = len(services) == 0 && len(own) > 1
	for _, service := range services {
		s.Partial = s.Partial || len(service.Addresses) == 0 && !service.Absent
		s.Nothing = s.Nothing && service.Absent
		for _, address := range service.Addresses {
			s.Listed = s.Listed || slices.Contains(own, address)
			if !known[address] && d.Shard == "" {
				known[address] = true
				s.Hosts = append(s.Hosts, Host{Addresses: []string{address}})
			}
		}
	}
	return s, nil
}

// Lookup resolves one name. It looks up IPv4 and IPv6 separately. In a combined lookup, the resolver returns only the first
// error, so a lost packet could look like a name that does not exist.
func (d Directory) Lookup(ctx context.Context, name string) Host {
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	host := Host{Name: name}
	if d.HostsFile != "" {
		host.Addresses = fromFile(d.HostsFile, name)
		host.Absent = len(host.Addresses) == 0
		return host
	}
	query := name
	if strings.Contains(name, ".") && !strings.HasSuffix(name, ".") && net.ParseIP(name) == nil {
		// A complete name needs no search list.
		query = inCluster(name, resolvConf()) + "."
	}
	families := []string{"ip4", "ip6"}
	addresses, errs := make([][]netip.Addr, len(families)), make([]error, len(families))
	each(len(families), func(i int) { addresses[i], errs[i] = net.DefaultResolver.LookupNetIP(ctx, families[i], query) })
	host.Absent = true
	for i := range families {
		for _, address := range addresses[i] {
			host.Addresses = append(host.Addresses, address.Unmap().String())
		}
		var dns *net.DNSError
		host.Absent = host.Absent && errors.As(errs[i], &dns) && dns.IsNotFound
	}
	return host
}

// resolvConf never changes in a container.
var resolvConf = sync.OnceValue(func() string {
	text, _ := os.ReadFile("/etc/resolv.conf")
	return string(text)
})

// inCluster replaces the cluster domain in the name of a pod or a Service by the one in resolv.conf, where the kubelet
// writes "<namespace>.svc.<domain>". The domain in the values may be wrong, and pods that don't find each other could all
// become masters.
func inCluster(name, resolvConf string) string {
	host, _, found := strings.Cut(name, ".svc.")
	namespace := host[strings.LastIndexByte(host, '.')+1:]
	for word := range strings.FieldsSeq(resolvConf) {
		if domain, ok := strings.CutPrefix(word, namespace+".svc."); ok && found {
			return host + ".svc." + strings.TrimSuffix(domain, ".")
		}
	}
	return name
}

func fromFile(path, name string) []string {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil
	}
	var addresses []string
	for line := range strings.Lines(string(content)) {
		line, _, _ = strings.Cut(line, "#")
		fields := strings.Fields(line)
		if len(fields) > 1 && slices.Contains(fields[1:], name) {
			addresses = append(addresses, fields[0])
		}
	}
	return addresses
}

// each runs do for 0 to n-1 concurrently, and returns when all are done.
func each(n int, do func(i int)) {
	done := make(chan struct{})
	for i := range n {
		go func() {
			do(i)
			done <- struct{}{}
		}()
	}
	for range n {
		<-done
	}
}
