//! Tests of the writer against a fake node that loses responses, drops transactions and lets other clients use the
//! account.

mod batching;

use std::sync::Mutex;

use async_trait::async_trait;
use futures::StreamExt;

use super::*;
use crate::clock::ManualClock;
use crate::fake_node::{FakeNode, Fault};
use crate::{BlockReader, Event, LocalSigner, PollConfig, TxHash, TxOutcome, send, tx_outcome};

const HEX: &str = "4c0883a69102937d6231471b5dbb6204fe5129617082792ae468d01a3f362318";

struct Suite {
    node: FakeNode,
    writer: Writer,
    clock: Arc<ManualClock>,
}

impl Suite {
    fn new() -> Self {
        Self::with(|_| {})
    }

    fn with(change: impl FnOnce(&mut WriterConfig)) -> Self {
        let node = FakeNode::new();
        node.mine(3);
        node.mine_when_asked();
        let mut config = WriterConfig::new("wasm", "0.025ustake".parse().unwrap());
        change(&mut config);
        let signer = Arc::new(LocalSigner::from_hex(&HEX.into()).unwrap());
        let clock = Arc::new(ManualClock::eager(0));
        let writer = Writer::spawn(node.clone(), signer, Arc::clone(&clock) as _, config).unwrap();
        node.fund(writer.address(), 5);
        Self {
            node,
            writer,
            clock,
        }
    }

    fn job(&self) -> Job {
        let address = self.writer.address();
        Job::of(vec![send(address, address, vec![])])
    }

    async fn write(&self) -> Result<Included, WriteError> {
        self.writer.write(self.job()).await
    }

    /// Asserts that the blocks contain exactly these transactions, once each.
    fn blocks_hold(&self, expected: &[&Included]) {
        let hashes: Vec<TxHash> = expected.iter().map(|included| included.hash).collect();
        assert_eq!(self.node.included(), hashes);
    }
}

#[tokio::test]
async fn a_job_is_answered_when_it_is_in_a_block() {
    let suite = Suite::new();
    let one = suite.write().await.unwrap();
    let two = suite.write().await.unwrap();
    suite.blocks_hold(&[&one, &two]);
    assert_eq!(suite.node.sequence(suite.writer.address()), 7);
    assert_eq!(
        one.gas_used, 75_001,
        "half of the limit, which is 150% of 100,001, rounded up"
    );
    assert_eq!(one.attribute("tx", "fee"), Some("1"));
    assert_eq!(suite.node.simulations(), 2);
    let fixed = Job {
        gas: Gas::Fixed(80_000),
        ..suite.job()
    };
    assert_eq!(suite.writer.write(fixed).await.unwrap().gas_used, 40_000);
    assert_eq!(suite.node.simulations(), 2);
}

#[tokio::test]
async fn a_job_that_fails_its_simulation_check_is_not_signed() {
    let suite = Suite::new();
    let failure = Event {
        kind: "failure".to_owned(),
        attributes: vec![],
    };
    suite.node.set_simulated_events(vec![failure]);
    let look: SimulationCheck = Arc::new(|events| kind_of(events, "failure"));
    let error = suite.writer.write(suite.job().unless(look.clone())).await;
    assert_eq!(error, Err(WriteError::Foreseen("failure".to_owned())));
    suite.blocks_hold(&[]);
    suite.node.set_simulated_events(vec![]);
    let one = suite.writer.write(suite.job().unless(look)).await.unwrap();
    suite.blocks_hold(&[&one]);
}

fn kind_of(events: &[Event], kind: &str) -> Option<String> {
    let found = events.iter().find(|event| event.kind == kind);
    found.map(|event| event.kind.clone())
}

#[tokio::test]
async fn concurrent_jobs_each_run_once() {
    let suite = Suite::new();
    let jobs = (0..20).map(|_| suite.write());
    let answers = futures::future::join_all(jobs).await;
    let mut hashes: Vec<TxHash> = answers
        .into_iter()
        .map(|answer| answer.unwrap().hash)
        .collect();
    let mut included = suite.node.included();
    hashes.sort_unstable();
    included.sort_unstable();
    assert_eq!(hashes, included);
    assert_eq!(suite.node.sequence(suite.writer.address()), 25);
}

#[tokio::test]
async fn a_lost_answer_is_not_a_lost_transaction() {
    let suite = Suite::new();
    suite.node.fail_broadcasts(&[Fault::AnswerLost]);
    let one = suite.write().await.unwrap();
    suite.blocks_hold(&[&one]);
    assert_eq!(suite.node.broadcasts(), 1);
}

#[tokio::test]
async fn a_transaction_that_never_arrived_is_sent_again_unchanged() {
    for faults in [
        &[Fault::Gone][..],
        &[Fault::Gone, Fault::Gone, Fault::AnswerLost][..],
    ] {
        let suite = Suite::with(|config| config.timeout_blocks = 100);
        suite.node.fail_broadcasts(faults);
        let one = suite.write().await.unwrap();
        suite.blocks_hold(&[&one]);
    }
}

#[tokio::test]
async fn a_transaction_that_the_node_forgot_is_sent_again_or_times_out() {
    let suite = Suite::with(|config| config.timeout_blocks = 100);
    suite.node.forget_next(2);
    let one = suite.write().await.unwrap();
    suite.blocks_hold(&[&one]);
    assert_eq!(suite.node.broadcasts(), 3);

    let suite = Suite::with(|config| config.timeout_blocks = 4);
    suite.node.forget_next(9);
    let error = suite.write().await.unwrap_err();
    assert!(
        matches!(
            error,
            WriteError::TimedOut {
                timeout_height: 8,
                ..
            }
        ),
        "{error}"
    );
    assert!(error.is_retry());
    suite.blocks_hold(&[]);
    suite.node.forget_next(0);
    let two = suite.write().await.unwrap();
    suite.blocks_hold(&[&two]);
}

#[tokio::test]
async fn a_wrong_sequence_is_corrected() {
    let suite = Suite::new();
    let one = suite.write().await.unwrap();
    suite.node.use_sequence(suite.writer.address());
    let two = suite.write().await.unwrap();
    suite.blocks_hold(&[&one, &two]);
    suite.node.use_sequence(suite.writer.address());
    let fixed = Job {
        gas: Gas::Fixed(1),
        ..suite.job()
    };
    suite.writer.write(fixed).await.unwrap();
    assert_eq!(suite.node.sequence(suite.writer.address()), 10);
    // The sequence can also go down, after a rollback.
    suite.node.fund(suite.writer.address(), 2);
    suite.write().await.unwrap();
    assert_eq!(suite.node.sequence(suite.writer.address()), 3);
}

#[tokio::test]
async fn a_transaction_whose_sequence_was_taken_is_signed_again() {
    let suite = Suite::with(|config| config.timeout_blocks = 1_000);
    suite.write().await.unwrap();
    suite.node.forget_next(1);
    let hook = RecordingHook::default();
    let job = suite.job().announced_to(Arc::new(hook.clone()));
    let (node, address) = (suite.node.clone(), suite.writer.address().to_owned());
    *hook.then.lock().unwrap() = Some(Box::new(move || node.fund(&address, 7)));
    let two = suite.writer.write(job).await.unwrap();
    let seen = hook.seen.lock().unwrap().clone();
    assert_eq!(
        seen.len(),
        2,
        "one was signed with the sequence that was taken, one after it"
    );
    assert_eq!(two.hash, seen[1].hash);
    assert!(!suite.node.included().contains(&seen[0].hash));
}

#[tokio::test]
async fn a_node_without_an_index_is_read_block_by_block() {
    let suite = Suite::with(|config| config.timeout_blocks = 5);
    suite.node.keep_no_index();
    let one = suite.write().await.unwrap();
    suite.blocks_hold(&[&one]);
}

#[tokio::test]
async fn a_stalled_chain_gives_an_unknown_outcome() {
    let suite = Suite::new();
    let node = FakeNode::new();
    node.mine(3);
    node.fund(suite.writer.address(), 5);
    let signer = Arc::new(LocalSigner::from_hex(&HEX.into()).unwrap());
    let config = WriterConfig::new("wasm", "0ustake".parse().unwrap());
    let writer = Writer::spawn(
        node.clone(),
        signer,
        Arc::new(ManualClock::eager(0)),
        config,
    )
    .unwrap();
    let WriteError::Unknown {
        hash,
        timeout_height,
        seconds,
    } = writer.write(suite.job()).await.unwrap_err()
    else {
        panic!("nothing is known of a transaction on a chain that stands still");
    };
    assert_eq!((timeout_height, seconds), (23, 300));
    assert_eq!(
        tx_outcome(&node, hash, 3, 23).await.unwrap(),
        TxOutcome::Pending
    );
    node.mine(1);
    assert!(matches!(
        tx_outcome(&node, hash, 3, 23).await.unwrap(),
        TxOutcome::Included(_)
    ));
}

/// Returns a writer and the block reader that feeds it. The writer's clock is stopped, so it never polls the node
/// itself.
fn writer_with_feed(node: &FakeNode, timeout_blocks: u64) -> (Writer, BlockReader<FakeNode>) {
    let feed = BlockFeed::default();
    let mut config = WriterConfig::new("wasm", "0ustake".parse().unwrap());
    config.blocks = Some(feed.clone());
    config.timeout_blocks = timeout_blocks;
    let signer = Arc::new(LocalSigner::from_hex(&HEX.into()).unwrap());
    let writer = Writer::spawn(node.clone(), signer, Arc::new(ManualClock::at(0)), config).unwrap();
    node.fund(writer.address(), 5);
    let clock = Arc::new(ManualClock::eager(0));
    let reader = BlockReader::new(node.clone(), clock, 1, PollConfig::default()).telling(feed);
    (writer, reader)
}

#[tokio::test]
async fn the_block_feed_confirms_inclusion_or_loss_without_polling() {
    let node = FakeNode::new();
    node.mine(3);
    node.mine_when_asked();
    let (writer, reader) = writer_with_feed(&node, 4);
    let reading = tokio::spawn(reader.into_stream().for_each(async |_| {}));
    let job = || Job::of(vec![send(writer.address(), writer.address(), vec![])]);
    let one = writer.write(job()).await.unwrap();
    node.forget_next(1);
    let lost = writer.write(job()).await.unwrap_err();
    assert!(matches!(lost, WriteError::TimedOut { .. }), "{lost}");
    let two = writer.write(job()).await.unwrap();
    assert_eq!(node.included(), [one.hash, two.hash]);
    assert_eq!((node.lookups(), node.broadcasts()), (0, 3));
    reading.abort();
}

#[tokio::test]
async fn the_writer_polls_when_the_block_feed_is_silent() {
    let suite = Suite::with(|config| config.blocks = Some(BlockFeed::default()));
    let one = suite.write().await.unwrap();
    suite.blocks_hold(&[&one]);
    suite.node.forget_next(1);
    let two = suite.write().await.unwrap();
    suite.blocks_hold(&[&one, &two]);
}

#[tokio::test]
async fn an_uncertain_broadcast_is_repeated_within_seconds() {
    let suite = Suite::with(|config| config.blocks = Some(BlockFeed::default()));
    suite.node.fail_broadcasts(&[Fault::Gone]);
    let one = suite.write().await.unwrap();
    suite.blocks_hold(&[&one]);
    let took = suite.clock.now();
    assert!(took < 5, "{took} s");
}

#[tokio::test]
async fn rejections_keep_the_chains_message_and_say_whether_to_retry() {
    let suite = Suite::new();
    for (code, log, retry) in [
        (4, "unauthorized", false),
        (13, "fee too low", true),
        (20, "mempool is full", true),
        (30, "too late", true),
    ] {
        suite.node.refuse_next(code, log);
        let error = suite.write().await.unwrap_err();
        assert!(
            matches!(&error, WriteError::Refused { refusal, .. } if refusal.code == code && refusal.log == log)
        );
        assert_eq!(error.is_retry(), retry, "{error}");
    }
    suite
        .node
        .refuse_next(5, "0ustake is smaller than 3251ustake");
    let error = suite.write().await.unwrap_err();
    assert!(matches!(error, WriteError::Unfunded { .. }) && error.is_retry());
    assert!(
        error.to_string().ends_with("send it some ustake"),
        "{error}"
    );
    suite.node.fail_next_in_block(9, "not a member");
    let error = suite.write().await.unwrap_err();
    assert!(
        matches!(&error, WriteError::Failed { refusal, .. } if refusal.code == 9)
            && !error.is_retry()
    );
    suite.node.fail_next_in_block(11, "out of gas");
    assert!(suite.write().await.unwrap_err().is_retry());
    suite.write().await.unwrap();
}

#[tokio::test]
async fn a_missing_account_can_send_once_it_is_funded() {
    let suite = Suite::new();
    let signer = Arc::new(LocalSigner::from_hex(&"11".repeat(32).into()).unwrap());
    let config = WriterConfig::new("wasm", "1ustake".parse().unwrap());
    let writer = Writer::spawn(
        suite.node.clone(),
        signer,
        Arc::new(ManualClock::eager(0)),
        config,
    )
    .unwrap();
    let job = || Job::of(vec![send(writer.address(), writer.address(), vec![])]);
    assert!(matches!(
        writer.write(job()).await,
        Err(WriteError::Unfunded { .. })
    ));
    suite.node.fund(writer.address(), 0);
    writer.write(job()).await.unwrap();
}

#[tokio::test]
async fn a_transaction_is_not_sent_if_its_hook_fails() {
    let suite = Suite::new();
    let hook = RecordingHook {
        refuses: true,
        ..RecordingHook::default()
    };
    let job = suite.job().announced_to(Arc::new(hook.clone()));
    let error = suite.writer.write(job).await.unwrap_err();
    assert_eq!(
        error,
        WriteError::Unannounced("the book is closed".to_owned())
    );
    assert_eq!(suite.node.broadcasts(), 0);
    assert_eq!(hook.seen.lock().unwrap().len(), 1);
}

#[tokio::test]
async fn an_announced_transaction_is_found_after_a_restart() {
    let suite = Suite::new();
    let hook = RecordingHook::default();
    let job = suite.job().announced_to(Arc::new(hook.clone()));
    suite.writer.write(job).await.unwrap();
    let pending = hook.seen.lock().unwrap()[0].clone();
    suite.node.keep_no_index();
    suite.node.mine(30);
    let found = tx_outcome(
        &suite.node,
        pending.hash,
        pending.from_height,
        pending.timeout_height,
    )
    .await
    .unwrap();
    assert!(matches!(found, TxOutcome::Included(tx) if tx.hash == pending.hash));
    let never = TxHash::of(b"never sent");
    assert_eq!(
        tx_outcome(
            &suite.node,
            never,
            pending.from_height,
            pending.timeout_height
        )
        .await
        .unwrap(),
        TxOutcome::Lost
    );
}

#[tokio::test]
async fn a_fee_that_is_refused_as_too_low_is_raised_at_once() {
    let price = |text: &str| format!("{text}ustake").parse().unwrap();
    let prices = Prices::between(price("0.01"), price("0.1"), 100);
    let suite = Suite::with(|config| config.prices = Some(prices.clone()));
    let hook = RecordingHook::default();
    let job = || suite.job().announced_to(Arc::new(hook.clone()));
    let refusal = "insufficient fees; got: 1501ustake required: 6501ustake: insufficient fee";
    suite.node.refuse_next(13, refusal);
    let one = suite.writer.write(job()).await.unwrap();
    let fees = |seen: &[PendingTx]| seen.iter().map(|pending| pending.fee).collect::<Vec<_>>();
    assert_eq!(fees(&hook.seen.lock().unwrap()), [1_501, 6_502]);
    assert_eq!(*hook.paid.lock().unwrap(), [one.hash]);
    suite
        .node
        .refuse_next(13, "insufficient fees; required: 99999ustake");
    let error = suite.writer.write(job()).await.unwrap_err();
    assert!(matches!(error, WriteError::TooDear(_)), "{error}");
    suite.blocks_hold(&[&one]);
}

#[tokio::test]
async fn a_fee_refusal_is_reported_when_raising_the_price_cannot_help() {
    for (attempts, log) in [
        (5, "insufficient fees; got: 1501ustake required: 751uatom"),
        (1, "fee too low"),
    ] {
        let price = |text: &str| format!("{text}ustake").parse().unwrap();
        let suite = Suite::with(|config| {
            config.prices = Some(Prices::between(price("0.01"), price("0.1"), 100));
            config.attempts = attempts;
        });
        suite.node.refuse_next(13, log);
        let error = suite.write().await.unwrap_err();
        assert!(error.to_string().contains(log), "{error}");
        assert!(error.is_retry(), "{error}");
        suite.blocks_hold(&[]);
    }
}

#[tokio::test]
async fn an_outage_fails_a_job_before_signing_and_is_waited_out_afterwards() {
    let suite = Suite::new();
    suite.node.fail_next(&[Fault::Gone]);
    let error = suite.write().await.unwrap_err();
    assert!(matches!(error, WriteError::Chain(_)) && error.is_retry());
    // The account, status, simulation and broadcast requests succeed. Then the node is down for a while.
    let faults = [[Fault::None; 4].as_slice(), &[Fault::Gone; 9]].concat();
    suite.node.fail_next(&faults);
    let one = suite.write().await.unwrap();
    suite.blocks_hold(&[&one]);
}

type Then = Box<dyn FnOnce() + Send>;

/// A broadcast hook that records pending transactions. It can run a callback on the first one, to interfere with the
/// writer.
#[derive(Clone, Default)]
struct RecordingHook {
    seen: Arc<Mutex<Vec<PendingTx>>>,
    paid: Arc<Mutex<Vec<TxHash>>>,
    then: Arc<Mutex<Option<Then>>>,
    refuses: bool,
}

#[async_trait]
impl BroadcastHook for RecordingHook {
    async fn signed(&self, pending: &PendingTx) -> Result<(), String> {
        self.seen.lock().unwrap().push(pending.clone());
        if let Some(then) = self.then.lock().unwrap().take() {
            then();
        }
        if self.refuses {
            Err("the book is closed".to_owned())
        } else {
            Ok(())
        }
    }

    async fn included(&self, hash: TxHash) {
        self.paid.lock().unwrap().push(hash);
    }
}
