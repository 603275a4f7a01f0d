//! Batching several jobs into one transaction.

use super::*;
use crate::coin;

/// Submits `jobs` transfers concurrently, each with a different amount.
async fn bring(suite: &Suite, jobs: u128) -> Vec<Result<Included, WriteError>> {
    let address = suite.writer.address();
    let writes = (0..jobs).map(|amount| {
        let message = send(address, address, vec![coin(70_000 + amount, "ustake")]);
        suite.writer.write(Job::of(vec![message]))
    });
    futures::future::join_all(writes).await
}

fn joining(gas: u64) -> Suite {
    Suite::with(|config| config.joined_gas = gas)
}

#[tokio::test]
async fn queued_jobs_are_batched_up_to_the_gas_limit() {
    // Each job needs 150,002 gas.
    let suite = joining(15 * 150_002);
    let answers = bring(&suite, 20).await;
    let answers: Vec<Included> = answers.into_iter().map(Result::unwrap).collect();
    suite.blocks_hold(&[&answers[0], &answers[15]]);
    for (job, answer) in answers.iter().enumerate() {
        let place = job % 15;
        // Each job gets the events of its own messages, plus those of the whole transaction.
        assert_eq!(
            answer.attribute("done", "msg_index"),
            Some(&*place.to_string())
        );
        assert_eq!(answer.events.len(), 2);
        let own = answer.responses().unwrap();
        assert_eq!(own[0].value, [u8::try_from(place).unwrap()]);
        assert_eq!(own.len(), 1);
    }
}

#[tokio::test]
async fn a_failing_job_does_not_fail_its_batch() {
    let suite = joining(10_000_000);
    suite.node.reject_messages_with(b"70003");
    let mut answers = bring(&suite, 10).await;
    let bad = answers.remove(3).unwrap_err();
    assert!(matches!(bad, WriteError::Simulated(_)), "{bad}");
    let good: Vec<Included> = answers.into_iter().map(Result::unwrap).collect();
    assert!(good.iter().all(|one| one.hash == good[0].hash));
    suite.blocks_hold(&[&good[0]]);
    // One simulation for the full batch, one for the good jobs, and one for the bad job.
    assert_eq!(suite.node.simulations(), 3);
}

#[tokio::test]
async fn a_batch_that_fails_in_a_block_is_retried_without_the_failing_job() {
    let suite = joining(10_000_000);
    let log = "failed to execute message; message index: 2: it came too late";
    suite.node.fail_next_in_block(9, log);
    let answers = bring(&suite, 5).await;
    let answers: Vec<Included> = answers.into_iter().map(Result::unwrap).collect();
    assert_eq!(
        suite.node.included()[1..],
        [answers[0].hash, answers[2].hash]
    );
    // If the error names no message, the batch is split in half.
    suite.node.fail_next_in_block(11, "out of gas");
    let answers = bring(&suite, 5).await;
    let answers: Vec<Included> = answers.into_iter().map(Result::unwrap).collect();
    assert_eq!(
        suite.node.included()[4..],
        [answers[0].hash, answers[2].hash]
    );
}

#[tokio::test]
async fn a_failing_hook_does_not_block_other_jobs() {
    let suite = joining(10_000_000);
    let (open, closed) = (
        RecordingHook::default(),
        RecordingHook {
            refuses: true,
            ..RecordingHook::default()
        },
    );
    let writes = [&open, &closed, &open].map(|hook| {
        let job = suite.job().announced_to(Arc::new(hook.clone()));
        suite.writer.write(job)
    });
    let [one, two, three] = futures::future::join_all(writes).await.try_into().unwrap();
    let (one, three) = (one.unwrap(), three.unwrap());
    let refused = WriteError::Unannounced("the book is closed".to_owned());
    assert_eq!((two, one.hash), (Err(refused), three.hash));
    suite.blocks_hold(&[&one]);
    // The jobs share the fee, and each knows the position of its messages.
    let seen = open.seen.lock().unwrap().clone();
    let last: Vec<_> = seen
        .iter()
        .filter(|pending| pending.hash == one.hash)
        .collect();
    assert_eq!([last[0].place, last[1].place], [0, 1]);
    assert_eq!(last[0].fee + last[1].fee, 7_501);
}

#[tokio::test]
async fn an_unfunded_account_fails_the_whole_batch_at_once() {
    let suite = joining(10_000_000);
    suite
        .node
        .refuse_next(5, "0ustake is smaller than 3251ustake");
    suite
        .node
        .refuse_next(5, "0ustake is smaller than 3251ustake");
    suite
        .node
        .refuse_next(5, "0ustake is smaller than 3251ustake");
    for answer in bring(&suite, 4).await {
        assert!(matches!(answer, Err(WriteError::Unfunded { .. })));
    }
    assert_eq!(suite.node.broadcasts(), 3);
}

#[test]
fn a_small_job_pays_a_small_part_of_a_shared_fee() {
    let job = |bytes| {
        Job::of(vec![cosmos_sdk_proto::Any {
            type_url: String::new(),
            value: vec![0; bytes],
        }])
    };
    let fees = batch::split_fee(&[&job(0), &job(24_000)], 1_001);
    assert_eq!(fees, [101, 900]);
}

#[tokio::test]
async fn a_missing_grant_is_not_reported_as_a_lack_of_coins() {
    let suite = Suite::with(|config| config.fee_granter = Some("wasm1granter".to_owned()));
    let log = "wasm1granter does not allow to pay fees for wasm1b: fee-grant not found";
    suite.node.refuse_next(38, log);
    let error = suite.write().await.unwrap_err();
    let words = format!("account {} has no fee grant", suite.writer.address());
    assert!(error.to_string().starts_with(&words), "{error}");
    assert!(error.is_unpaid() && error.is_retry());

    suite.node.refuse_next(5, "0ustake is smaller than 3ustake");
    let error = suite.write().await.unwrap_err().to_string();
    assert!(
        error.starts_with("account wasm1granter can't pay"),
        "{error}"
    );
}
