//! A replay selects its contracts by version, and groups trust a proxy by its checksum. A released wasm must therefore stay.

use folkmoot_chain::{Checksum, CodeInfo};
use folkmoot_embedded::{
    BALLOT_BOX_WASM, EARLIER_PROXIES, GROUP_WASM, PROXY_WASM, earlier_releases, group_code,
};
use folkmoot_founding::StandardBox;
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
        let advice = "has changed: keep the release's files in relayer/host/embedded/releases";
        release.assert_kept("wasm", gone.map(|(_, file)| format!("{file} {advice}")));
    }
}

#[test]
fn each_released_ballot_box_is_standard_and_each_released_proxy_can_move_to_a_network() {
    for code in earlier_releases().into_iter().flatten() {
        let is_known = match code.name.as_str() {
            "folkmoot-ballot-box" => StandardBox::new(BALLOT_BOX_WASM).is_code(&CodeInfo {
                id: 1,
                creator: String::new(),
                checksum: Checksum(code.checksum),
            }),
            "folkmoot-proxy" => (EARLIER_PROXIES.iter().chain([&PROXY_WASM]))
                .any(|wasm| Sha256::digest(wasm)[..] == code.checksum),
            _ => continue,
        };
        assert!(is_known, "{} {}", code.name, code.version);
    }
}
