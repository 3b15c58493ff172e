package lab

import (
	"slices"
	"strings"

	"github.com/mcheck/mcheck/explorer"
	"github.com/mcheck/mcheck/internal/lab/figure2"
	"github.com/mcheck/mcheck/picture"
)

// draw gives each step a picture: a row for each server, with the role that its messages show and its displayed
// variables.
func (s *story) draw(steps []explorer.Step, servers int) {
	roles := make([]figure2.Role, servers)
	seen := make([]int, servers) // by server: the number of events of the run that its role reflects
	leads := leaderValue(s.run)
	for k := range steps {
		p := &picture.State{}
		for node, server := range steps[k].State.Fields[0].Value.Fields {
			for until := s.reached(k, node); seen[node] <= until; seen[node]++ {
				if e := s.run[seen[node]]; e.Node == node {
					before := roles[node]
					roles[node].See(e)
					if roles[node].String() != before.String() && lateSender(s.run, seen[node]) {
						roles[node] = before // its own variables say that it does not lead
					}
				}
			}
			row := picture.Row{Name: server.Name, Role: roles[node].String(), Down: roles[node].Down}
			if own := valueAt(s.run, node, seen[node]-1, isRole); row.Role == "leader" && leads != "" && own != leads {
				row.Role = figure2.Role{}.String() // the messages do not show that it has stepped down
			}
			for _, v := range server.Value.Fields {
				if !slices.Contains([]string{"role", "state", "status"}, strings.ToLower(v.Name)) {
					row.Badges = append(row.Badges, v.Name+" = "+v.Value.String())
				}
			}
			p.Rows = append(p.Rows, row)
		}
		steps[k].Picture = p
	}
}

// reached returns the index of the last event that has happened to a server in state k of the trace, or -1.
func (s *story) reached(k, node int) int {
	switch {
	case len(s.told) == 0:
		return -1
	case k == 0:
		return s.before()
	case s.told[k-1].node == node:
		return s.after(k - 1)
	}
	return s.told[k-1].at
}
