//! Files and folders that only their owner can read, and that a crash leaves whole or absent.

pub use folkmoot_private_files::{create, create_folder, parent, replace, sync_folder};
pub use folkmoot_private_files::{create_if_missing, open_new};
