package driver

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"
	"time"
)

// Kubectl is a kubectl that talks to the cluster that Helm talks to.
type Kubectl struct {
	program
	flags []string
}

// FindKubectl returns the kubectl in PATH. The environment, in the form of os.Environ, is
// what Helm tells its plugins of the cluster; the rest kubectl reads where Helm does.
func FindKubectl(environ []string) (Kubectl, error) {
	path, err := exec.LookPath("kubectl")
	if err != nil {
		return Kubectl{}, fmt.Errorf("find kubectl, which this command needs: %w: install it, or add its folder to PATH", err)
	}
	flags, err := kubectlFlags(environ)
	return Kubectl{program{path: path}, flags}, err
}

// Container is a container of a pod. Without a namespace, kubectl chooses it.
type Container struct{ Namespace, Pod, Name string }

// Exec runs a command in a container. Its error is an *exec.ExitError if the command
// failed, which then has said why.
func (k Kubectl) Exec(ctx context.Context, in Container, stdout, stderr io.Writer, command ...string) error {
	return k.run(ctx, stdout, stderr, k.execArgs(in, command)...)
}

// Interact is Exec with an input, which may be a terminal.
func (k Kubectl) Interact(ctx context.Context, in Container, stdin io.Reader, stdout, stderr io.Writer, terminal bool, command ...string) error {
	k.stdin = stdin
	args := k.execArgs(in, command)
	return k.run(ctx, stdout, stderr, slices.Insert(args, slices.Index(args, "--"), "--stdin", fmt.Sprint("--tty=", terminal))...)
}

func (k Kubectl) execArgs(in Container, command []string) []string {
	return slices.Concat(k.at(in.Namespace), []string{"exec", in.Pod, "--container=" + in.Name, "--"}, command)
}

// Get returns the objects of some kinds that match a label selector, as JSON.
func (k Kubectl) Get(ctx context.Context, namespace, kinds, selector string, flags ...string) ([]byte, error) {
	return k.output(ctx, slices.Concat(k.at(namespace), []string{"get", kinds, "--selector=" + selector, "--output=json"}, flags)...)
}

// Logs returns the last lines of a container's log.
func (k Kubectl) Logs(ctx context.Context, of Container) ([]byte, error) {
	return k.output(ctx, append(k.at(of.Namespace), "logs", of.Pod, "--container="+of.Name, "--tail=50")...)
}

// LogsSince returns the log of a container, or that of its previous run, with a time before each line.
func (k Kubectl) LogsSince(ctx context.Context, of Container, since time.Time, previous bool) ([]byte, error) {
	return k.output(ctx, append(k.at(of.Namespace), "logs", of.Pod, "--container="+of.Name, "--timestamps", "--since-time="+since.UTC().Format(time.RFC3339), fmt.Sprint("--previous=", previous))...)
}

// Patch applies a JSON merge patch to objects.
func (k Kubectl) Patch(ctx context.Context, namespace, kind string, names []string, patch string, flags ...string) error {
	_, err := k.output(ctx, slices.Concat(k.at(namespace), []string{"patch", kind}, names, []string{"--type=merge", "--patch=" + patch}, flags)...)
	return err
}

// Recreate deletes and creates a StatefulSet while its pods keep running, and then applies the patch, if there is one.
func (k Kubectl) Recreate(ctx context.Context, namespace, name string, object io.Reader, patch string) error {
	ctx = context.WithoutCancel(ctx) // an interruption would leave the pods without a StatefulSet
	if _, err := k.output(ctx, append(k.at(namespace), "delete", "statefulset", name, "--cascade=orphan", "--ignore-not-found")...); err != nil {
		return err
	}
	k.stdin = object
	// This is how Helm 4 creates it.
	_, err := k.output(ctx, append(k.at(namespace), "apply", "--server-side", "--field-manager=helm", "--filename=-")...)
	if err != nil {
		return fmt.Errorf("StatefulSet %s is deleted, and its pods run. To create it again, repeat this command: %w", name, err)
	}
	if patch == "" {
		return nil
	}
	return k.Patch(ctx, namespace, "statefulset", []string{name}, patch)
}

// at returns the global flags, with the namespace if there is one.
func (k Kubectl) at(namespace string) []string {
	if namespace == "" {
		return slices.Clone(k.flags)
	}
	return append(slices.Clone(k.flags), "--namespace="+namespace)
}

// ErrMemory means that a Job's container needed more memory than its limit.
var ErrMemory = errors.New("the job ran out of memory (OOMKilled)")

// RunJob creates a Job from a CronJob, prints its log, and reports whether it succeeded.
func (k Kubectl) RunJob(ctx context.Context, namespace, cronJob, name string, stdout io.Writer) (succeeded bool, err error) {
	if _, err := k.output(ctx, append(k.at(namespace), "create", "job", name, "--from=cronjob/"+cronJob)...); err != nil {
		return false, err
	}
	return k.awaitJob(ctx, namespace, name, stdout)
}

// RunOnce is RunJob for a Job with this spec, which it deletes afterwards.
func (k Kubectl) RunOnce(ctx context.Context, namespace, name string, spec any, stdout io.Writer) (succeeded bool, err error) {
	job, err := json.Marshal(map[string]any{"apiVersion": "batch/v1", "kind": "Job", "metadata": map[string]any{"name": name}, "spec": spec})
	if err != nil {
		return false, err
	}
	create := k
	create.stdin = bytes.NewReader(job)
	if _, err := create.output(ctx, append(k.at(namespace), "create", "--filename=-")...); err != nil {
		return false, err
	}
	succeeded, err = k.awaitJob(ctx, namespace, name, stdout)
	_, left := k.output(context.WithoutCancel(ctx), append(k.at(namespace), "delete", "job", name, "--wait=false", "--request-timeout=10s")...)
	return succeeded, errors.Join(err, left)
}

func (k Kubectl) awaitJob(ctx context.Context, namespace, name string, stdout io.Writer) (succeeded bool, err error) {
	at := k.at(namespace)
	if err := k.follow(ctx, namespace, name, stdout); err != nil {
		return false, err
	}
	for {
		// The Job's status is updated shortly after its pod has ended.
		state, err := k.output(ctx, slices.Concat(at, []string{"get", "job", name, "--output=jsonpath={.status.succeeded}/{.status.failed}"})...)
		switch text := string(state); {
		case err != nil:
			return false, err
		case strings.HasPrefix(text, "1"):
			return true, nil
		case text != "/" && text != "":
			reasons, err := k.output(ctx, slices.Concat(at, []string{"get", "pod", "--selector=job-name=" + name, "--output=jsonpath={.items[*].status.containerStatuses[*].state.terminated.reason}"})...)
			if strings.Contains(string(reasons), "OOMKilled") {
				err = ErrMemory // its log can't say so
			}
			return false, err
		}
		select {
		case <-ctx.Done():
			return false, ctx.Err()
		case <-time.After(200 * time.Millisecond):
		}
	}
}

// jobStart is how long a Job's container may take to start.
const jobStart = 5 * time.Minute

// follow prints a Job's log until it ends. Older kubectls wait for its pod, but not for the container.
func (k Kubectl) follow(ctx context.Context, namespace, job string, stdout io.Writer) error {
	for deadline := time.Now().Add(jobStart); ; {
		// pass hides the messages that kubectl repeats while the pod starts.
		err := k.pass(ctx, stdout, append(k.at(namespace), "logs", "--follow", "--pod-running-timeout="+jobStart.String(), "job/"+job)...)
		if err == nil || !strings.Contains(err.Error(), "is waiting to start") || time.Now().After(deadline) {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(500 * time.Millisecond):
		}
	}
}

// clusterVariables are Helm's variables, and the flags of kubectl that say the same.
var clusterVariables = []struct{ variable, flag string }{
	{"HELM_KUBECONTEXT", "context"},
	{"HELM_KUBEAPISERVER", "server"},
	{"HELM_KUBEASUSER", "as"},
	{"HELM_KUBECAFILE", "certificate-authority"},
	{"HELM_KUBETLS_SERVER_NAME", "tls-server-name"},
}

var errToken = errors.New("--kube-token would be readable by every user of this machine on kubectl's command line: put it into a kubeconfig")

func kubectlFlags(environ []string) ([]string, error) {
	told := map[string]string{}
	for _, entry := range environ {
		name, value, _ := strings.Cut(entry, "=")
		told[name] = value
	}
	if told["HELM_KUBETOKEN"] != "" {
		return nil, errToken
	}
	var flags []string
	for _, v := range clusterVariables {
		if value := told[v.variable]; value != "" {
			flags = append(flags, "--"+v.flag+"="+value)
		}
	}
	if groups := told["HELM_KUBEASGROUPS"]; groups != "" {
		for group := range strings.SplitSeq(groups, ",") {
			flags = append(flags, "--as-group="+group)
		}
	}
	if told["HELM_KUBEINSECURE_SKIP_TLS_VERIFY"] == "true" {
		flags = append(flags, "--insecure-skip-tls-verify")
	}
	return flags, nil
}
