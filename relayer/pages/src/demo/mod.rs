//! One-click entry to a demo site, with a throwaway key in place of a passkey.

pub(crate) mod playground;
pub(crate) mod tour;

use folkmoot_api::wallet::Wallet;
use folkmoot_rules::{Seconds, Status};
use folkmoot_runtime::demo::{Demo, DemoRepeat, DemoTask, PlaygroundCommand};
use folkmoot_services::secret::random_token;
use tokio::sync::{mpsc, oneshot};

use self::tour::Subjects;
use crate::error::Refusal;
use crate::paths;
use crate::request::{Answer, DEMO_KEY_COOKIE, Reply, RequestContext, parse_demo_key};
use crate::signing::demo_key::key_of;
use crate::signing::start_session;

/// The visitor's name in a story that has no members for visitors to take over.
const GUEST: &str = "Maya Okafor";

/// A site that isn't a demo has none of these pages.
fn demo(req: &RequestContext) -> Result<&Demo, Refusal> {
    let demo = req.site.demo.as_deref();
    demo.ok_or_else(|| Refusal::missing("no-such-path"))
}

pub(crate) async fn handle(req: &RequestContext) -> Reply {
    match req.form_value("form") {
        tour::SKIP => skip_review(req).await,
        tour::REPEAT => repeat(req, DemoTask::Payment).await,
        tour::RENEW => repeat(req, DemoTask::JointVote).await,
        _ => enter(req).await,
    }
}

/// Moves the clock to the end of the review of the visitor's payment.
async fn skip_review(req: &RequestContext) -> Reply {
    let subjects = Subjects::of(req).ok_or_else(|| Refusal::missing("no-such-path"))?;
    if let Status::Referred { until } = subjects.payment.view.status {
        let skip = PlaygroundCommand::Forward(Seconds(until.saturating_sub(req.now()) + 1));
        ask(&demo(req)?.commands, |reply_to| (skip, reply_to)).await?;
    }
    Ok(Answer::redirect(subjects.payment_path()))
}

/// Gives the visitor a payment that is still under review, or a joint decision that is still open.
async fn repeat(req: &RequestContext, task: DemoTask) -> Reply {
    let demo = demo(req)?;
    let missing = || Refusal::missing("no-such-path");
    let wallet = req.signed_in().ok_or_else(missing)?;
    let subject = || {
        let tasks = demo.tasks_of(wallet)?;
        match task {
            DemoTask::JointVote => tasks.joint_vote,
            DemoTask::Payment => Some(tasks.payment),
        }
    };
    subject().ok_or_else(missing)?;
    let request = |reply_to| DemoRepeat {
        wallet: wallet.to_owned(),
        task,
        reply_to,
    };
    ask(&demo.repeats, request).await?;
    let (group, proposal) = subject().ok_or_else(missing)?;
    Ok(Answer::redirect(paths::proposal(&group, proposal)))
}

/// Signs the visitor in as a member who has a vote waiting.
async fn enter(req: &RequestContext) -> Reply {
    let demo = demo(req)?;
    // A visitor who sends the form twice stays the same member.
    let has_entered = req.signed_in().is_some()
        && (req.wallet.as_ref()).is_some_and(|wallet| key_of(req, wallet).is_some());
    if req.form_value("form") != "demo" || has_entered {
        return Ok(Answer::redirect("/"));
    }
    let secret = if demo.visits.is_closed() {
        let secret = random_token() + &random_token();
        let wallet = Wallet::Ethereum(parse_demo_key(&secret)?.address());
        let seat = PlaygroundCommand::Seat(GUEST.to_owned(), wallet);
        ask(&demo.commands, |reply_to| (seat, reply_to)).await?;
        secret
    } else {
        ask(&demo.visits, |reply_to| reply_to).await?
    };
    let wallet = Wallet::Ethereum(parse_demo_key(&secret)?.address());
    let mut cookies = start_session(req, &wallet).await?;
    cookies.push((DEMO_KEY_COOKIE, secret));
    Ok(Answer::Redirect("/".to_owned(), cookies))
}

/// Sends a request to the story that runs the demo, and waits for its reply.
pub(crate) async fn ask<R, T>(
    story: &mpsc::Sender<R>,
    request: impl FnOnce(oneshot::Sender<Result<T, String>>) -> R,
) -> Result<T, Refusal> {
    let (reply_to, reply) = oneshot::channel();
    // If the receiver is gone, the reply channel is dropped too, and the next line reports that.
    drop(story.send(request(reply_to)).await);
    reply
        .await
        .map_err(Refusal::refused)?
        .map_err(Refusal::refused)
}
