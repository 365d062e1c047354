package atomicfile

import (
	"errors"
	"io/fs"
	"os"
	"syscall"

	"github.com/gofrs/flock"
)

// lockSuffix ends the name of a lock file.
const lockSuffix = ".lock"

// lockAccess opens a lock file for writing, because NFS grants no exclusive lock otherwise.
const lockAccess = os.O_RDWR

// Lock waits until no other process holds the lock of a file, so that the caller can read the file
// and replace it without losing a concurrent update. The file need not exist.
func Lock(path string) (unlock func(), err error) {
	if InPlace(path) {
		return func() {}, nil
	}
	target, err := followLinks(path)
	if err != nil {
		return nil, err
	}
	// The file cannot be its own lock, because each write replaces it.
	unlock, err = acquire(hiddenStem(target) + lockSuffix)
	return unlock, Blame(path, err)
}

// acquire creates and locks a lock file, which release removes. On a file system without locks it
// excludes no other process.
func acquire(name string) (release func(), err error) {
	for {
		lock, err := waitFor(name, lockAccess)
		if errors.Is(err, fs.ErrPermission) { // the lock file of another user
			if shared, failed := waitFor(name, os.O_RDONLY); failed == nil {
				lock, err = shared, nil
			}
		}
		release = func() { removeLock(lock) }
		if errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.ENOLCK) {
			return release, nil
		} else if err != nil {
			return nil, err
		}
		current, err := isCurrent(lock)
		if current {
			return release, nil
		}
		err = errors.Join(err, lock.Unlock())
		if err != nil {
			return nil, err
		}
	}
}

// waitFor opens or creates a lock file with an access mode, and locks it.
func waitFor(name string, access int) (*flock.Flock, error) {
	lock := flock.New(name, flock.SetFlag(os.O_CREATE|access), flock.SetPermissions(0o666))
	err := lock.Lock()
	if errno, bare := err.(syscall.Errno); bare {
		err = &fs.PathError{Op: "lock", Path: name, Err: errno}
	}
	return lock, err
}

// isCurrent reports whether a held lock is on the file at its path. The previous holder may have
// removed the file that this process waited for.
func isCurrent(lock *flock.Flock) (bool, error) {
	held, err := lock.Stat()
	if err != nil {
		return false, err
	}
	named, err := os.Stat(lock.Path())
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil && os.SameFile(held, named), err
}

// acquireOrphan locks an existing lock file if its holder has died. Otherwise it returns nil.
func acquireOrphan(name string) (release func()) {
	lock := flock.New(name, flock.SetFlag(lockAccess))
	if locked, _ := lock.TryLock(); !locked { // after an error, the holder may be alive
		return nil
	}
	return func() { removeLock(lock) }
}

// removeLock removes a lock file and unlocks it. It ignores errors, because a file that stays
// blocks no process.
func removeLock(lock *flock.Flock) {
	err := os.Remove(lock.Path())
	_ = lock.Unlock()
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		_ = os.Remove(lock.Path()) // Windows removes a file only if no process has it open
	}
}
