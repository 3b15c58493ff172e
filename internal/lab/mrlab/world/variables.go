package world

// A labPackage has what initializes a package of the lab.
type labPackage struct {
	path      string
	variables []*declaration
	inits     []func()
}

// A declaration gives some variables their initial values.
type declaration struct{ assign func() }

var (
	packages     []*labPackage // in the order in which Go initializes them
	declarations = map[any]*declaration{}
)

func packageAt(path string) *labPackage {
	if len(packages) == 0 || packages[len(packages)-1].path != path {
		packages = append(packages, &labPackage{path: path})
	}
	return packages[len(packages)-1]
}

// Declare registers the initializer of the package variables at some addresses.
func Declare(path string, assign func(), addresses ...any) {
	p, d := packageAt(path), &declaration{assign}
	p.variables = append(p.variables, d)
	for _, a := range addresses {
		declarations[a] = d
	}
}

// Init registers the body of a function init.
func Init(path string, body func()) {
	p := packageAt(path)
	p.inits = append(p.inits, body)
}

// At returns the calling process's copy of a package variable. A variable is initialized at its first use, which gives
// the order of dependencies that Go prescribes.
func At[T any](original *T) *T {
	p := current()
	if p == outside {
		return original
	}
	v, ok := p.vars[original].(*T)
	if !ok {
		v = new(T)
		p.vars[original] = v
		p.evaluate(declarations[original])
	}
	return v
}

func (p *process) evaluate(d *declaration) {
	if d != nil && p.vars[d] == nil {
		p.vars[d] = true
		d.assign()
	}
}

func (p *process) initialize() {
	for _, pkg := range packages {
		for _, d := range pkg.variables {
			p.evaluate(d)
		}
		for _, body := range pkg.inits {
			body()
		}
	}
}
