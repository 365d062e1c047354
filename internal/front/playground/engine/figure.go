package engine

import (
	"encoding/json"
	"slices"

	"molly/viz/scene"
	"molly/viz/svg"
)

// clickable writes a figure as SVG. An item that shows tuples lists them in the attribute data-tuples.
func clickable(figure *scene.Scene) string {
	copied := *figure
	copied.Items = slices.Clone(figure.Items)
	for i, item := range copied.Items {
		if len(item.Tuples) > 0 {
			list, _ := json.Marshal(item.Tuples) // strings always encode
			copied.Items[i].Data = append(slices.Clip(item.Data), scene.Attribute{Name: "tuples", Value: string(list)})
		}
	}
	return string(svg.Write(&copied))
}
