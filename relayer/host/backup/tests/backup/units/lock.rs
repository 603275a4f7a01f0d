//! The lock on a folder that is in use.

use folkmoot_backup::internal::Lock;

#[test]
fn dropping_the_lock_releases_it_while_a_copy_of_its_file_is_open() {
    let existing = tempfile::NamedTempFile::new().unwrap();
    let lock = Lock::take(existing.path()).unwrap();
    let _inherited = lock.file.try_clone().unwrap();
    drop(lock);
    assert!(Lock::take(existing.path()).is_ok());
}
