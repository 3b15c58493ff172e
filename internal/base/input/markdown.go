package input

import (
	"regexp"
)

var (
	// settings matches YAML or TOML between two rules.
	settings = regexp.MustCompile(`\A\s*(?:---|\+\+\+)[ \t\r]*\n` +
		`(?:[\w-]+(?: \w+)? *[:=].*\n|(?:[ \t]|- ).*\n|\[+[\w.]+\]+\r?\n|\r?\n)+?(?:---|\+\+\+|\.\.\.)[ \t\r]*(?:\n|\z)`)
	// usualSetting tells them from a line such as "Claim: ..." between two rules: keys are rarely capitalised.
	usualSetting = regexp.MustCompile(`(?m)^(?:[a-z][\w-]+|(?i:title|author|date|tags|created)) *[:=]`)
)

// FrontMatter returns the settings that editors put at the top of a Markdown file, or "".
func FrontMatter(markdown string) string {
	if found := settings.FindString(markdown); usualSetting.MatchString(found) {
		return found
	}
	return ""
}
