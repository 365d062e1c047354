// These tests compare explanations with concrete runs. They have their own directory because they
// import verify and internal/output/wire, which go test would compile again for the tests inside provenance.
package crosscheck_test
