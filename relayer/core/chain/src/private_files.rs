//! Files and folders that only their owner can read, and that a crash leaves whole or absent.

pub use folkmoot_private_files::{
    create, create_folder, create_if_missing, open_new, parent, replace, sync_folder,
};
