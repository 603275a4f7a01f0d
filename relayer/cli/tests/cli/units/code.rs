//! Choosing the group contract's code.

use folkmoot::internal::{choose, in_order_of_use, other_codes_note};
use folkmoot_chain::{Access, Checksum, CodeInfo};
use sha2::{Digest, Sha256};

#[test]
fn a_search_names_the_codes_that_it_left_out() {
    assert_eq!(other_codes_note(1, &[1]), None);
    let note = other_codes_note(2, &[1, 2, 3]).unwrap();
    for part in ["run code 2", "2 other codes (1, 3).", "--code ID"] {
        assert!(note.contains(part), "{note}");
    }
    let many: Vec<u64> = (1..=12).collect();
    let note = other_codes_note(2, &many).unwrap();
    assert!(note.contains("11 other codes."), "{note}");
}

#[test]
fn the_built_in_wasm_is_found_or_stored_when_no_file_is_named() {
    let built_in = Checksum(Sha256::digest(folkmoot_embedded::GROUP_WASM).into());
    let earlier = Checksum(folkmoot_embedded::earlier_releases()[0][0].checksum);
    let other = Checksum([7; 32]);
    for (stored, id, checksum) in [
        (vec![], 0, built_in),
        (vec![other, other], 0, built_in),
        (vec![other, built_in], 2, built_in),
        (vec![other], 0, built_in),
        (vec![earlier], 1, earlier),
    ] {
        let code = |(id, checksum)| CodeInfo {
            id,
            creator: String::new(),
            checksum,
        };
        let chosen = choose((1..).zip(stored).map(code).collect(), None).unwrap();
        assert_eq!((chosen.info().id, chosen.checksum()), (id, checksum));
    }
}

#[test]
fn a_copy_that_everybody_may_instantiate_comes_before_restricted_ones() {
    let built_in = Checksum(Sha256::digest(folkmoot_embedded::GROUP_WASM).into());
    let nobody = || Access::Only(vec![]);
    let ann = || Access::Only(vec!["ann".to_owned()]);
    for (copies, can_store_own, id) in [
        (vec![nobody(), ann(), Access::Everybody], false, 3),
        (vec![nobody(), ann()], false, 2),
        (vec![nobody()], false, 1),
        (vec![nobody()], true, 0),
    ] {
        let copy = |(id, access)| {
            let code = CodeInfo {
                id,
                creator: String::new(),
                checksum: built_in,
            };
            (code, access)
        };
        let stored = (1..).zip(copies).map(copy).collect();
        let codes = in_order_of_use(stored, "ann", can_store_own);
        assert_eq!(choose(codes, None).unwrap().info().id, id);
    }
}
