//! Maps the messages, events and responses of a shared transaction to its jobs.

use std::ops::Range;

use cosmos_sdk_proto::cosmos::base::abci::v1beta1::TxMsgData;
use prost::Message;

use super::job::{Included, Job};
use crate::{Event, Refusal, TxResult};

/// Returns the range of message indexes that belongs to each job.
pub(super) fn message_ranges(jobs: &[&Job]) -> Vec<Range<usize>> {
    let mut next = 0_usize;
    let ranges = jobs.iter().map(|job| {
        let first = next;
        next = next.saturating_add(job.messages.len());
        first..next
    });
    ranges.collect()
}

/// Splits a fee by the jobs' sizes, so that a small job doesn't pay for a large one. The first job gets the remainder.
pub(super) fn split_fee(jobs: &[&Job], fee: u128) -> Vec<u128> {
    /// A contract call without content costs about as much gas as this many bytes of ballots.
    const BASE_BYTES: usize = 3_000;
    let size_of_job = |job: &&Job| {
        let bytes: usize = job.messages.iter().map(|message| message.value.len()).sum();
        bytes.saturating_add(BASE_BYTES) as u128
    };
    let sizes: Vec<u128> = jobs.iter().map(size_of_job).collect();
    let total: u128 = sizes.iter().sum();
    let share = |size: &u128| fee.saturating_mul(*size) / total;
    let mut shares: Vec<u128> = sizes.iter().map(share).collect();
    let remainder = fee.saturating_sub(shares.iter().sum());
    if let Some(first) = shares.first_mut() {
        *first = first.saturating_add(remainder);
    }
    shares
}

/// Returns the index of the job whose message failed, if the error names a message.
pub(super) fn failed_job(refusal: &Refusal, ranges: &[Range<usize>]) -> Option<usize> {
    let message = refusal.message()?;
    ranges.iter().position(|range| range.contains(&message))
}

/// Returns the events of a range of messages, plus the events that belong to no message.
pub(super) fn events_of(events: &[Event], messages: &Range<usize>) -> Vec<Event> {
    let is_theirs = |event: &&Event| {
        // The chain appends its own `msg_index` last. A contract could forge an earlier one.
        let mut attributes = event.attributes.iter().rev();
        let index = attributes.find(|(key, _)| key == "msg_index");
        let index = index.and_then(|(_, index)| index.parse().ok());
        index.is_none_or(|index| messages.contains(&index))
    };
    events.iter().filter(is_theirs).cloned().collect()
}

/// Splits an included transaction's result into one part per job.
pub(super) fn parts(found: &TxResult, payer: &str, ranges: &[Range<usize>]) -> Vec<Included> {
    let whole = Included {
        hash: found.hash,
        height: found.height,
        gas_used: found.gas_used,
        payer: payer.to_owned(),
        events: found.events.clone(),
        data: found.data.clone(),
    };
    if ranges.len() == 1 {
        return vec![whole];
    }
    let answers = TxMsgData::decode(found.data.as_slice()).unwrap_or_default();
    let part = |range: &Range<usize>| {
        let theirs = answers.msg_responses.get(range.clone());
        let theirs = TxMsgData {
            msg_responses: theirs.unwrap_or_default().to_vec(),
            ..TxMsgData::default()
        };
        Included {
            events: events_of(&found.events, range),
            data: theirs.encode_to_vec(),
            ..whole.clone()
        }
    };
    ranges.iter().map(part).collect()
}
