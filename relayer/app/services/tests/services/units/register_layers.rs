//! The texts that snapshots of a register share.

use std::sync::Arc;

use folkmoot_protocol::reference::Reference;
use folkmoot_services::internal::StoredText;
use folkmoot_services::register::{Register, TextKind};

fn name(number: i64) -> (Reference, StoredText) {
    let body = number.to_string();
    let text = StoredText {
        kind: TextKind::Name,
        body: body.as_str().into(),
        at: 0,
        hidden_for: None,
        correction: None,
    };
    (Reference::of("salt", &body), text)
}

#[test]
fn new_texts_leave_the_earlier_ones_shared() {
    let first = Register::empty(1).with((0..20_000).map(name).collect(), 1);
    let mut register = first.clone();
    for number in 20_000..21_000 {
        register = register.with(vec![name(number)], number);
    }
    assert!(Arc::ptr_eq(&register.layers[0], &first.layers[0]));
    assert!(register.layers.len() <= 11, "{}", register.layers.len());
    for number in 0..21_000 {
        let found = register.text(None, name(number).0);
        assert_eq!(found, Some(number.to_string().as_str()));
    }
    assert_eq!(first.text(None, name(20_000).0), None);
}
