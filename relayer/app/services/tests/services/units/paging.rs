//! Cursors and limits of lists.

use folkmoot_services::Error;
use folkmoot_services::paging::{PageQuery, PageRequest, Paged};

fn page(cursor: Option<&str>, limit: u32) -> Result<Paged<u32>, Error> {
    let request = PageRequest::<u32>::new(&PageQuery {
        cursor: cursor.map(str::to_owned),
        limit: Some(limit),
    })?;
    let rest = (1..=4).filter(|number| Some(*number) > request.after);
    Ok(request.take(rest, |number| *number))
}

#[test]
fn a_full_last_page_has_no_cursor() {
    let first = page(None, 2).unwrap();
    assert_eq!(first.items, [1, 2]);
    let last = page(first.next.as_deref(), 2).unwrap();
    assert_eq!(last.items, [3, 4]);
    assert_eq!(last.next, None);
}

#[test]
fn a_bad_limit_or_cursor_is_named() {
    let too_many = page(None, 201).unwrap_err();
    assert_eq!(too_many.detail, "limit must be from 1 to 200, but is 201");
    assert!(page(None, 0).is_err());
    assert!(page(Some("x"), 2).unwrap_err().detail.ends_with("\"x\""));
}
