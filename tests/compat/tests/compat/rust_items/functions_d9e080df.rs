//! The functions of release d9e080df that no earlier list has.

functions! { folkmoot_private_files: create(_, _), create_folder(_), parent(_), replace(_, _), sync_folder(_) }
