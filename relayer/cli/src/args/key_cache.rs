//! Decrypts a command's key only once. Decrypting is slow on purpose, and a command may both sign in and sign an order.

use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use crate::CliError;

/// The first key that was decrypted, with its path. The key is wiped when the last clone is dropped.
#[derive(Debug, Clone)]
pub struct KeyCache<Key>(Arc<OnceLock<(PathBuf, Key)>>);

impl<Key> Default for KeyCache<Key> {
    fn default() -> Self {
        Self(Arc::default())
    }
}

impl<Key: Clone> KeyCache<Key> {
    pub fn load(
        &self,
        path: PathBuf,
        decrypt: impl FnOnce() -> Result<Key, CliError>,
    ) -> Result<Key, CliError> {
        if let Some((cached_path, key)) = self.0.get()
            && *cached_path == path
        {
            return Ok(key.clone());
        }
        let key = decrypt()?;
        self.0.get_or_init(|| (path, key.clone()));
        Ok(key)
    }
}
