//! Pagination for gRPC queries.

use cosmos_sdk_proto::cosmos::base::query::v1beta1::{PageRequest, PageResponse};
use cosmwasm_std::{Order, Record};

use super::grpc::status;
use crate::chain::error::{AbciError, Kind};

/// The SDK's default page size.
const DEFAULT_LIMIT: u64 = 100;

/// Returns the requested page. Page keys are offsets. The response always has a `PageResponse`, because clients loop
/// forever without one.
pub fn paginate<T>(
    mut all: Vec<T>,
    req: Option<&PageRequest>,
) -> Result<(Vec<T>, Option<PageResponse>), AbciError> {
    let none = PageRequest::default();
    let req = req.unwrap_or(&none);
    if req.offset > 0 && !req.key.is_empty() {
        let detail = "invalid request, either offset or key is expected, got both";
        return Err(AbciError::new(Kind::InvalidRequest, detail));
    }
    if req.reverse {
        all.reverse();
    }
    let total = u64::try_from(all.len()).unwrap_or(u64::MAX);
    let start = match req.key.as_slice() {
        [] => req.offset,
        key => <[u8; 8]>::try_from(key)
            .map(u64::from_be_bytes)
            .map_err(|_| AbciError::new(Kind::InvalidRequest, "invalid pagination key"))?,
    };
    let limit = match req.limit {
        0 => DEFAULT_LIMIT,
        limit => limit,
    };
    let end = start.saturating_add(limit).min(total);
    let as_count = |count: u64| usize::try_from(count).unwrap_or(usize::MAX);
    let count = as_count(end.saturating_sub(start));
    let part = all.into_iter().skip(as_count(start)).take(count).collect();
    let next_key = if end < total {
        end.to_be_bytes().to_vec()
    } else {
        Vec::new()
    };
    let counted = req.key.is_empty() && (req.count_total || req.limit == 0);
    let total = if counted { total } else { 0 };
    Ok((part, Some(PageResponse { next_key, total })))
}

/// Paginates as wasmd does: by key only, and without a total count.
pub(crate) fn paginate_by_key<T>(
    all: Vec<T>,
    req: Option<&PageRequest>,
) -> Result<(Vec<T>, Option<PageResponse>), AbciError> {
    paginate(all, Some(&by_key(req)?))
}

fn by_key(req: Option<&PageRequest>) -> Result<PageRequest, AbciError> {
    let mut req = req.cloned().unwrap_or_default();
    if req.offset != 0 || req.count_total {
        let detail = "offset and count queries not supported";
        return Err(status("InvalidArgument", Kind::InvalidRequest, detail));
    }
    if req.limit == 0 || req.limit > DEFAULT_LIMIT {
        req.limit = DEFAULT_LIMIT;
    }
    Ok(req)
}

/// Like [`paginate_by_key`], for a contract's storage, which may be too large to read whole. Its page
/// keys are storage keys, as on wasmd. `range` reads from a start key up to an end key.
pub(crate) fn paginate_storage<I: Iterator<Item = Record>>(
    range: impl FnOnce(Option<&[u8]>, Option<&[u8]>, Order) -> I,
    req: Option<&PageRequest>,
) -> Result<(Vec<Record>, Option<PageResponse>), AbciError> {
    let req = by_key(req)?;
    let from = Some(req.key.as_slice()).filter(|key| !key.is_empty());
    let mut records = if req.reverse {
        let end = from.map(|key| [key, &[0]].concat());
        range(None, end.as_deref(), Order::Descending)
    } else {
        range(from, None, Order::Ascending)
    };
    let limit = usize::try_from(req.limit).unwrap_or(usize::MAX);
    let part = records.by_ref().take(limit).collect();
    let next_key = records.next().map(|(key, _)| key).unwrap_or_default();
    Ok((part, Some(PageResponse { next_key, total: 0 })))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn following_the_keys_visits_every_entry_once() {
        let all: Vec<u32> = (0..7).collect();
        let mut req = PageRequest {
            limit: 3,
            ..PageRequest::default()
        };
        let mut seen = Vec::new();
        loop {
            let (part, page) = paginate(all.clone(), Some(&req)).unwrap();
            seen.extend(part);
            req.key = page.unwrap().next_key;
            if req.key.is_empty() {
                break;
            }
        }
        assert_eq!(seen, all);
    }

    #[test]
    fn unusual_page_requests_are_answered_or_refused() {
        let all = vec![1, 2, 3];
        let ask = |offset, limit, key: &[u8], reverse| {
            let req = PageRequest {
                offset,
                limit,
                key: key.to_vec(),
                reverse,
                count_total: true,
            };
            paginate(all.clone(), Some(&req)).map(|(part, _)| part)
        };
        assert!(ask(9, 1, b"", false).unwrap().is_empty());
        assert_eq!(ask(1, u64::MAX, b"", false).unwrap(), [2, 3]);
        assert_eq!(ask(0, 1, b"", true).unwrap(), [3]);
        assert!(ask(0, 1, b"x", false).is_err());
        assert!(ask(1, 1, &[0; 8], false).is_err());
        assert!(
            ask(0, 1, &u64::MAX.to_be_bytes(), false)
                .unwrap()
                .is_empty()
        );
    }
}
