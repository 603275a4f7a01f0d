//! The contracts of every release that could run a site, for replaying the blocks that each release made.
//!
//! An earlier release runs as the wasm that it shipped, so a replay reaches exactly the state that the release reached.

use folkmoot_localnet::NativeCode;
use sha2::{Digest, Sha256};

use crate::interpreter::Interpreted;

macro_rules! released {
    ($name:literal, $version:literal, $file:literal) => {{
        static WASM: &[u8] = include_bytes!(concat!("../releases/", $file));
        NativeCode {
            name: $name.to_owned(),
            version: $version.to_owned(),
            checksum: Sha256::digest(WASM).into(),
            contract: || Box::new(Interpreted::new(WASM)),
        }
    }};
}

/// Returns the contracts of each earlier release, oldest first.
#[must_use]
pub fn earlier_releases() -> Vec<Vec<NativeCode>> {
    vec![
        vec![
            released!("folkmoot-group", "0.4.0", "0.4.0/folkmoot_group.wasm"),
            released!(
                "folkmoot-ballot-box",
                "0.1.0",
                "0.4.0/folkmoot_ballot_box.wasm"
            ),
        ],
        vec![
            released!("folkmoot-group", "0.4.1", "0.4.1/folkmoot_group.wasm"),
            released!(
                "folkmoot-ballot-box",
                "0.1.1",
                "0.4.1/folkmoot_ballot_box.wasm"
            ),
            released!("folkmoot-proxy", "0.1.1", "0.4.1/folkmoot_proxy.wasm"),
        ],
        vec![
            released!("folkmoot-group", "0.4.2", "0.4.2/folkmoot_group.wasm"),
            released!(
                "folkmoot-ballot-box",
                "0.1.2",
                "0.4.2/folkmoot_ballot_box.wasm"
            ),
            released!("folkmoot-proxy", "0.1.2", "0.4.2/folkmoot_proxy.wasm"),
        ],
        vec![
            released!("folkmoot-group", "0.4.3", "0.4.3/folkmoot_group.wasm"),
            released!(
                "folkmoot-ballot-box",
                "0.1.3",
                "0.4.3/folkmoot_ballot_box.wasm"
            ),
            released!("folkmoot-proxy", "0.1.3", "0.4.3/folkmoot_proxy.wasm"),
        ],
        vec![
            released!("folkmoot-group", "0.4.4", "0.4.4/folkmoot_group.wasm"),
            released!(
                "folkmoot-ballot-box",
                "0.1.4",
                "0.4.4/folkmoot_ballot_box.wasm"
            ),
            released!("folkmoot-proxy", "0.1.4", "0.4.4/folkmoot_proxy.wasm"),
        ],
    ]
}

/// The proxies of earlier releases, which groups trust by checksum.
pub static EARLIER_PROXIES: &[&[u8]] = &[
    include_bytes!("../releases/0.4.1/folkmoot_proxy.wasm"),
    include_bytes!("../releases/0.4.2/folkmoot_proxy.wasm"),
    include_bytes!("../releases/0.4.3/folkmoot_proxy.wasm"),
    include_bytes!("../releases/0.4.4/folkmoot_proxy.wasm"),
];
