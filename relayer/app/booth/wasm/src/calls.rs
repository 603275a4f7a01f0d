//! Translates between JSON and the booth's functions.

use folkmoot_api::ballot_box::ElectionResult;
use folkmoot_api::msg::SeatId;
use folkmoot_booth::{
    BallotPaper, CeremonyRecord, Memory, Record, Result, Selection, TellerCode, Warning, encrypt,
    key_step, share, verify,
};
use folkmoot_wire::{Decode, DecodeError, Encode, from_json, to_json};

#[derive(Decode)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
enum VoterCall {
    CheckPaper(Box<BallotPaper>),
    Encrypt {
        paper: Box<BallotPaper>,
        selection: Selection,
        seed: Vec<u8>,
    },
}

#[derive(Decode)]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
enum TellerCall {
    NewCode(Vec<u8>),
    CheckCode(String),
    KeyStep {
        ceremony: Box<CeremonyRecord>,
        seat: SeatId,
        code: String,
        memory: Option<Memory>,
    },
    Share {
        record: Box<Record>,
        code: String,
        memory: Option<Memory>,
        now: u64,
    },
    Verify {
        record: Box<Record>,
        tracking_code: String,
    },
}

#[derive(Encode)]
struct Failure {
    code: String,
    message: String,
}

#[derive(Encode)]
struct Summary {
    ballots: u32,
    totals: Option<Vec<u64>>,
    result: Option<ElectionResult>,
    fingerprint: Option<String>,
    warnings: Vec<Warning>,
    tracked: Option<SeatId>,
}

/// Checks a ballot paper or encrypts a choice. This is separate so that a voter's download can omit the other calls.
#[must_use]
pub fn answer_voter(call: &[u8]) -> Vec<u8> {
    reply(run_voter(call))
}

/// Does a teller's work, or verifies a record.
#[must_use]
pub fn answer_teller(call: &[u8]) -> Vec<u8> {
    reply(run_teller(call))
}

/// Returns `{"ok": …}` or `{"error": {"code": …, "message": …}}`.
fn reply(result: Result<Vec<u8>>) -> Vec<u8> {
    let (start, value) = match result {
        Ok(value) => (r#"{"ok":"#, value),
        Err(error) => (
            r#"{"error":"#,
            to_json(&Failure {
                code: error.code().into(),
                message: error.to_string(),
            }),
        ),
    };
    [start.as_bytes(), &value, b"}"].concat()
}

fn run_voter(call: &[u8]) -> Result<Vec<u8>> {
    Ok(match from_json(call)? {
        VoterCall::CheckPaper(paper) => to_json(&paper.check()?),
        VoterCall::Encrypt {
            paper,
            selection,
            seed,
        } => to_json(&encrypt(&paper, &selection, random(&seed)?)?),
    })
}

fn run_teller(call: &[u8]) -> Result<Vec<u8>> {
    Ok(match from_json(call)? {
        TellerCall::NewCode(entropy) => {
            to_json(&TellerCode::from_entropy(random(&entropy)?).printed())
        }
        TellerCall::CheckCode(code) => to_json(&code.parse::<TellerCode>()?.printed()),
        TellerCall::KeyStep {
            ceremony,
            seat,
            code,
            memory,
        } => to_json(&key_step(
            &ceremony,
            seat,
            &code.parse()?,
            &memory.unwrap_or_default(),
        )?),
        TellerCall::Share {
            record,
            code,
            memory,
            now,
        } => to_json(&share(
            &record,
            &code.parse()?,
            &memory.unwrap_or_default(),
            now,
        )?),
        TellerCall::Verify {
            record,
            tracking_code,
        } => to_json(&summary(&record, &tracking_code)?),
    })
}

fn random<const N: usize>(bytes: &[u8]) -> Result<[u8; N], DecodeError> {
    let wrong = |_| {
        DecodeError::new(format!(
            "expected {N} random bytes, but got {}",
            bytes.len()
        ))
    };
    bytes.try_into().map_err(wrong)
}

fn summary(record: &Record, tracking_code: &str) -> Result<Summary> {
    let verified = verify(record)?;
    Ok(Summary {
        ballots: verified.ballots,
        totals: verified.totals,
        result: verified.election.map(|count| count.result),
        fingerprint: verified.fingerprint,
        warnings: verified.warnings,
        tracked: record.find_ballot(tracking_code).map(|ballot| ballot.seat),
    })
}
