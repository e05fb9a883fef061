// Random numbers, all from the seed.

package runtime

// vtStream is the state of a SplitMix64 generator.
type vtStream uint64

//go:nosplit
func (stream *vtStream) next() uint64 {
	*stream += 0x9e3779b97f4a7c15
	bits := uint64(*stream)
	bits = (bits ^ bits>>30) * 0xbf58476d1ce4e5b9
	bits = (bits ^ bits>>27) * 0x94d049bb133111eb
	return bits ^ bits>>31
}

func (stream *vtStream) below(limit int64) int64 {
	return int64(stream.next() % uint64(limit))
}

// vtFingerprint returns a hash of the clock and of how many random numbers were drawn. It draws none itself.
// The order of maps comes from it, so a print statement may build a map or iterate over one.
//
//go:nosplit
func vtFingerprint() uint64 {
	schedule := vt.schedule
	mixed := vtStream(schedule.next()) ^ vt.program ^ vtStream(faketime)
	return mixed.next()
}

// VirtualTimeRandom is the source of math/rand.
func VirtualTimeRandom() uint64 {
	return vt.program.next()
}

// VirtualTimeFill is the source of crypto/rand.
func VirtualTimeFill(bytes []byte) {
	for i := range bytes {
		bytes[i] = byte(vt.program.next())
	}
}

// VirtualTimeName is the source of the names of temporary files.
func VirtualTimeName() uint64 {
	return vt.names.next()
}
