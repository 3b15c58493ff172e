package mcp

import "context"

type inductRequest struct {
	Model     string    `json:"model" jsonschema:"name of a model, as returned by list, or of a TLA+ module in files"`
	Constants constants `json:"constants,omitempty" jsonschema:"values of constants, as for check; keep them small"`
	Bug       string    `json:"bug,omitempty" jsonschema:"name of a bug to inject"`
	Without   []string  `json:"without,omitempty" jsonschema:"omit these lemmas, to see what needs them"`
	Find      bool      `json:"find,omitempty" jsonschema:"search for lemmas instead of checking the model's"`
	moduleArguments
	limitArguments
}

func (t *tools) induct(ctx context.Context, r inductRequest, l limits) (string, error) {
	t, err := t.withModule(r.Model, r.moduleArguments)
	if err != nil {
		return "", err
	}
	words, err := t.words(ctx, checkRequest{Model: r.Model, Constants: r.Constants, Bug: r.Bug}, l)
	if err != nil {
		return "", err
	}
	for _, name := range r.Without {
		words = append(words, "--without="+name)
	}
	if r.Find {
		words = append(words, "--find")
	}
	return t.run(ctx, append([]string{"induct"}, words...)...)
}
