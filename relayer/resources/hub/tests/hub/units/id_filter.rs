//! The filter of known IDs.

use folkmoot_hub::internal::IdFilter;
use uuid::Uuid;

#[test]
fn finds_every_inserted_id_and_few_others() {
    let id = |nth: u32| Uuid::new_v5(&Uuid::nil(), &nth.to_be_bytes());
    let mut filter = IdFilter::default();
    (0..20_000).for_each(|nth| filter.insert(id(nth)));
    assert!((0..20_000).all(|nth| filter.may_contain(id(nth))));
    assert!(
        (20_000..40_000)
            .filter(|nth| filter.may_contain(id(*nth)))
            .count()
            < 5
    );
}
