//! Checking a message that a site has sealed.

use folkmoot::internal::is_sealed_copy;
use folkmoot_protocol::reference::Reference;
use serde_json::json;

#[test]
fn a_site_can_replace_texts_with_references_and_change_nothing_else() {
    let reference = Reference([7; 32]).to_string();
    let plain = json!({ "title": "Tent", "actions": [{ "to": "ann", "seat": 1 }] });
    for (actions, is_accepted) in [
        (json!([{ "to": "ann", "seat": 1 }]), true),
        (json!([{ "to": "ben", "seat": 1 }]), false),
        (json!([{ "to": "ann", "seat": 2 }]), false),
        (json!([{ "to": "ann", "seat": 1, "cycle": 1 }]), false),
        (json!([{ "to": "ann", "seat": 1 }, {}]), false),
    ] {
        let sealed = json!({ "title": reference, "actions": actions });
        assert_eq!(is_sealed_copy(&plain, &sealed), is_accepted, "{sealed}");
    }
}
