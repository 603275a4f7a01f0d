//! Finding the home folder.

#![cfg(unix)]

use std::ffi::OsString;
use std::path::Path;

use folkmoot_daemon::config::{Home, HomeError};

#[test]
fn an_explicit_home_overrides_xdg_data_home_which_overrides_the_default() {
    let with = |named: Option<&str>, variables: &[(&str, &str)]| {
        let found = Home::among(named.map(Path::new), |name| {
            let variable = variables.iter().find(|(known, _)| *known == name);
            variable.map(|(_, value)| OsString::from(value))
        });
        found.map(|home| home.folder().display().to_string())
    };
    let both = [("XDG_DATA_HOME", "/data"), ("HOME", "/home/joe")];
    assert_eq!(with(Some("/srv/f"), &both).unwrap(), "/srv/f");
    assert_eq!(with(None, &both).unwrap(), "/data/folkmoot");
    let relative = [("XDG_DATA_HOME", "data"), ("HOME", "/home/joe")];
    assert_eq!(
        with(None, &relative).unwrap(),
        "/home/joe/.local/share/folkmoot"
    );
    assert_eq!(with(None, &[]), Err(HomeError::Unknown));
}
