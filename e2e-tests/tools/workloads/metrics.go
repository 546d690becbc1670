package main

import (
	"io"
	"log"
	"net/http"
	"regexp"
	"strconv"
)

// metric returns the first member's value of a metric that has no labels.
func metric(name string) float64 {
	response := must(http.Get("http://" + endpoints[0] + "/metrics"))
	defer response.Body.Close()
	found := regexp.MustCompile(`(?m)^` + name + ` (\S+)$`).FindSubmatch(must(io.ReadAll(response.Body)))
	if found == nil {
		log.Fatalf("%s does not export the metric %s", endpoints[0], name)
	}
	return must(strconv.ParseFloat(string(found[1]), 64))
}
