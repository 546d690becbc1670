// Package gitops tests what Flux and Argo CD make of the states in testdata, which the operator's GitOpsStatesTest keeps current.
package gitops

import (
	"os"
	"testing"

	lua "github.com/yuin/gopher-lua"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"
)

var verdicts = map[string]struct {
	flux   status.Status
	argoCD string
}{
	"just-applied":      {status.InProgressStatus, "Progressing"},
	"bootstrapping":     {status.InProgressStatus, "Progressing"},
	"ready":             {status.CurrentStatus, "Healthy"},
	"spec-not-seen-yet": {status.InProgressStatus, "Progressing"},
	"rolling-update":    {status.InProgressStatus, "Progressing"},
	"scaling":           {status.InProgressStatus, "Progressing"},
	"hibernated":        {status.CurrentStatus, "Healthy"},
	"paused":            {status.CurrentStatus, "Healthy"},
	"paused-mid-change": {status.FailedStatus, "Suspended"},
	"version-refused":   {status.FailedStatus, "Degraded"},
	"crash-loop":        {status.FailedStatus, "Degraded"},
	"quorum-may-return": {status.InProgressStatus, "Degraded"},
	"quorum-lost":       {status.FailedStatus, "Degraded"},
	"reconcile-fails":   {status.InProgressStatus, "Progressing"},
}

func TestFlux(t *testing.T) {
	forEachState(t, func(t *testing.T, name string, cluster map[string]any) {
		result, err := status.Compute(&unstructured.Unstructured{Object: cluster})
		if err != nil {
			t.Fatal(err)
		}
		if want := verdicts[name].flux; result.Status != want {
			t.Errorf("got %s (%s), want %s", result.Status, result.Message, want)
		}
	})
}

func TestArgoCD(t *testing.T) {
	var patch struct{ Data map[string]string }
	read(t, "argocd-cm.yaml", &patch)
	script := patch.Data["resource.customizations.health.coxswain.dev_StoreCluster"]

	forEachState(t, func(t *testing.T, name string, cluster map[string]any) {
		// Argo CD uses this interpreter, and by default offers a script few of the standard libraries.
		vm := lua.NewState(lua.Options{SkipOpenLibs: true})
		defer vm.Close()
		vm.Push(vm.NewFunction(lua.OpenBase))
		vm.Call(0, 0)
		vm.SetGlobal("obj", toLua(vm, cluster))
		if err := vm.DoString(script); err != nil {
			t.Fatal(err)
		}
		health := vm.CheckTable(-1)
		if got, want := health.RawGetString("status").String(), verdicts[name].argoCD; got != want {
			t.Errorf("got %s, want %s", got, want)
		}
		if health.RawGetString("message").Type() != lua.LTString {
			t.Error("the result has no message")
		}
	})
}

func forEachState(t *testing.T, check func(t *testing.T, name string, cluster map[string]any)) {
	var states map[string]any
	read(t, "testdata/states.yaml", &states)
	if len(states) != len(verdicts) {
		t.Fatalf("there are %d states and %d verdicts", len(states), len(verdicts))
	}
	for name, cluster := range states {
		t.Run(name, func(t *testing.T) { check(t, name, cluster.(map[string]any)) })
	}
}

func read(t *testing.T, path string, into any) {
	t.Helper()
	text, err := os.ReadFile(path)
	if err == nil {
		err = yaml.Unmarshal(text, into)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func toLua(vm *lua.LState, value any) lua.LValue {
	switch value := value.(type) {
	case map[string]any:
		table := vm.NewTable()
		for key, item := range value {
			table.RawSetString(key, toLua(vm, item))
		}
		return table
	case []any:
		table := vm.NewTable()
		for _, item := range value {
			table.Append(toLua(vm, item))
		}
		return table
	case int64:
		return lua.LNumber(value)
	default:
		return lua.LString(value.(string))
	}
}
