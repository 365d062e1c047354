package laws

import "context"

// Source returns the program of a seed, for tests outside this package. The first line of main is its
// directive. If library is not empty, main includes it as lib.ded.
func Source(ctx context.Context, seed uint64) (main, library string, err error) {
	p, err := generate(newLoader(ctx), seed, preferences{})
	if err != nil {
		return "", "", err
	}
	f := p.files()
	return f[mainFile], f[includedFile], nil
}
