//! No message from another site causes a panic, and no changed one passes for the original.

use folkmoot_protocol::links::proxy::statement::Statement;
use folkmoot_protocol::links::{Attachment, Envelope, Terms, wallet_signature};
use folkmoot_rules::{Signal, UpstreamBallot};
use folkmoot_services::link_vectors::signed_note;
use folkmoot_services::trust::items::Item;
use folkmoot_services::trust::record;
use folkmoot_services::trust::signed::{PartnerVote, Vote};
use folkmoot_services::ventures::SignedNote;
use folkmoot_wallets::check_text_signature;
use harness::mutation::{Change, change, mutate};
use proptest::collection::vec;
use proptest::prelude::*;
use serde_json::{Value, json};

use super::{partner_vote, vector};

/// An error is shown to a host, so it mustn't quote a whole message.
const MAX_ERROR_BYTES: usize = 1_000;

fn mutate_text(text: &str, change: Change) -> String {
    mutate(serde_json::from_str(text).unwrap(), change).to_string()
}

fn is_signed(envelope: &Envelope) -> bool {
    let terms = partner_vote().terms;
    let text = envelope.signed_text(&terms.link_id().unwrap(), &terms.lower.proxy);
    let mut signatures = envelope.signatures.iter();
    signatures.any(|signature| check_text_signature(&wallet_signature(signature), &text).is_ok())
}

fn open(note: Value) -> Result<(), folkmoot_services::Error> {
    let note: SignedNote = serde_json::from_value(note).unwrap();
    note.open().map(drop)
}

#[test]
fn the_vectors_are_accepted() {
    let request: Value = vector("/sync/request");
    let (envelope, message) = Envelope::parse(request.to_string().as_bytes()).unwrap();
    assert!(is_signed(&envelope));
    assert_eq!(message.statements, [partner_vote().vote]);
    for note in vector::<Vec<Value>>("/pairing") {
        open(note).unwrap();
    }
}

proptest! {
    #[test]
    fn arbitrary_bytes_are_refused(bytes in vec(any::<u8>(), 0..200)) {
        let text = String::from_utf8_lossy(&bytes);
        prop_assert!(Envelope::parse(&bytes).is_err());
        prop_assert!(Statement::parse(&text).is_err());
        prop_assert!(serde_json::from_slice::<Terms>(&bytes).is_err());
        prop_assert!(open(signed_note("farm", text.to_string()).unwrap()).is_err());
        let attachment = Attachment { kind: "vote_record".to_owned(), body: json!(text) };
        prop_assert!(Item::read(&attachment).is_err());
    }

    #[test]
    fn a_changed_sync_message_is_refused_or_unsigned(change in change()) {
        let mut envelope: Envelope = vector("/sync/request");
        let original = std::mem::take(&mut envelope.message);
        envelope.message = mutate_text(&original, change);
        match Envelope::parse(json!(envelope).to_string().as_bytes()) {
            Ok((parsed, _)) => prop_assert_eq!(is_signed(&parsed), parsed.message == original),
            Err(reason) => prop_assert!(reason.len() < MAX_ERROR_BYTES),
        }
    }

    #[test]
    fn a_changed_statement_is_refused_or_answers_the_same_question(change in change(), is_question: bool) {
        let PartnerVote { question, vote, .. } = partner_vote();
        let original = Vote::read(&question, &vote.statement).unwrap();
        let read = if is_question {
            Vote::read(&mutate_text(&question, change), &vote.statement)
        } else {
            Vote::read(&question, &mutate_text(&vote.statement, change))
        };
        if let Ok(read) = read {
            prop_assert_eq!((read.proposal, read.content_hash), (original.proposal, original.content_hash));
        }
    }

    #[test]
    fn changed_terms_are_refused_or_have_another_link_id(change in change()) {
        let original = partner_vote().terms;
        if let Ok(terms) = serde_json::from_value::<Terms>(mutate(json!(original), change))
            && terms.check().is_ok()
            && let Ok(link_id) = terms.link_id()
        {
            prop_assert_eq!(link_id == original.link_id().unwrap(), terms == original);
        }
    }

    #[test]
    fn a_changed_pairing_note_is_read_or_refused_as_malformed(place in 0..4_usize, change in change()) {
        let note: String = vector(&format!("/pairing/{place}/note"));
        if let Err(error) = open(signed_note("farm", mutate_text(&note, change)).unwrap()) {
            prop_assert_eq!(error.code, "malformed");
            prop_assert!(error.detail.len() < MAX_ERROR_BYTES);
        }
    }

    #[test]
    fn a_changed_vote_file_is_refused_or_has_the_same_vote(change in change()) {
        let original = partner_vote();
        if let Ok(file) = serde_json::from_value::<PartnerVote>(mutate(json!(original), change))
            && let Ok(vote) = file.check_signature()
        {
            prop_assert_eq!(vote, original.check_signature().unwrap());
        }
    }

    #[test]
    fn no_changed_record_turns_three_against_one_into_a_no(change in change()) {
        let file = partner_vote();
        let mut vote = Vote::read(&file.question, &file.vote.statement).unwrap();
        let record = mutate_text(file.record.as_ref().unwrap(), change);
        drop(record::check(&record, &file.terms.lower.group, &vote));
        vote.ballot = UpstreamBallot::Signal(Signal::No);
        let supports_a_no = record::check(&record, &file.terms.lower.group, &vote).is_ok();
        prop_assert!(!supports_a_no, "{}", record);
    }

    #[test]
    fn a_changed_attachment_is_read_whole_or_refused_briefly(change in change()) {
        let changed = mutate(vector("/attachments/0"), change);
        let attachment = serde_json::from_value::<Attachment>(changed).ok();
        match attachment.as_ref().map(Item::read) {
            Some(Ok(Some(item))) => {
                let written = Item::read(&item.attachment().unwrap());
                prop_assert_eq!(written, Ok(Some(item)));
            }
            Some(Err(reason)) => prop_assert!(reason.len() < MAX_ERROR_BYTES),
            _ => {}
        }
    }
}
