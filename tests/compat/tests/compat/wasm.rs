//! A replay selects its contracts by version, and groups trust a proxy by its checksum. A released wasm must therefore stay.

use folkmoot_embedded::{BALLOT_BOX_WASM, GROUP_WASM, PROXY_WASM, earlier_releases, group_code};
use sha2::{Digest, Sha256};

use crate::release::Release;

#[test]
fn each_released_wasm_is_still_embedded_and_a_new_one_has_a_new_version() {
    let earlier = earlier_releases();
    assert!(
        earlier
            .iter()
            .all(|codes| codes[0].version != group_code().version)
    );

    let today = [GROUP_WASM, BALLOT_BOX_WASM, PROXY_WASM];
    let mut embedded = Vec::from(today.map(|wasm| hex::encode(Sha256::digest(wasm))));
    embedded.extend(
        earlier
            .iter()
            .flatten()
            .map(|code| hex::encode(code.checksum)),
    );
    for release in Release::all()
        .iter()
        .filter(|release| release.has("wasm.sha256"))
    {
        let recorded = release.text("wasm.sha256");
        let files = recorded.lines().filter_map(|line| line.split_once("  "));
        let gone = files.filter(|(checksum, _)| !embedded.iter().any(|kept| kept == checksum));
        let advice = "has changed: keep the release's files in relayer/embedded/releases";
        release.assert_kept("wasm", gone.map(|(_, file)| format!("{file} {advice}")));
    }
}
