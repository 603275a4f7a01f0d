//! A message that is waiting for signatures. Each request has its own URL, so it survives a reload, and another device
//! or another signer of the seat can complete it.

use folkmoot_api::msg::{ExecuteMsg, WalletSignature};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_journal::Group;
use folkmoot_rules::{Choice, ProposalId, Seconds};
use serde_json::{Value, json};

use crate::intake::Refusal;
use crate::locker::token;
use crate::respond::{Answer, Reply};
use crate::ui::Filled;
use crate::visit::Visit;

/// How long a sign-in message is valid.
const SIGN_IN: Seconds = Seconds::minutes(10);

#[derive(Clone)]
pub(crate) struct Paper {
    pub(super) deed: Deed,
    pub(super) group: String,
    /// The data to sign, as returned by the API's `ballot-form` or `order-form`.
    pub(super) form: Value,
    /// The wallets that may sign and haven't yet.
    pub(super) wallets: Vec<Wallet>,
    pub(super) signatures: Vec<WalletSignature>,
    /// The form that led to this request.
    pub(super) filled: Filled,
    /// The CSRF token of the browser that created the request. A sign-in is valid only in that browser.
    pub(super) author: String,
    /// The ID of the receipt, once the message has been submitted.
    pub(super) receipt: Option<String>,
}

#[derive(Clone)]
pub(super) enum Deed {
    Ballot(ProposalId, Choice),
    Order {
        act: Box<ExecuteMsg>,
        /// The catalog key of the action's name.
        name: String,
        /// The fields that the member filled in.
        summary: Vec<(&'static str, String)>,
    },
    SignIn {
        expires: u64,
        back: String,
    },
}

/// Prepares a ballot, and redirects to the page for signing it.
pub(crate) async fn ballot(
    visit: &Visit,
    group: &Group,
    proposal: ProposalId,
    choice: Choice,
    reason: &str,
) -> Reply {
    let wallet = visit
        .wallet
        .as_ref()
        .ok_or_else(|| Refusal::forbidden("not-a-member"))?;
    let wanted = json!({ "wallet": wallet.key(), "choice": choice, "reason": reason });
    let form = visit
        .site
        .intake
        .ask(
            &format!(
                "groups/{}/proposals/{proposal}/ballot-form",
                group.address()
            ),
            Some(wanted),
        )
        .await?;
    Ok(keep(
        visit,
        Deed::Ballot(proposal, choice),
        Some(group),
        wallet,
        form,
    ))
}

/// Prepares an order, and redirects to the page for signing it.
pub(crate) async fn order(
    visit: &Visit,
    group: &Group,
    wallet: &Wallet,
    act: ExecuteMsg,
    name: String,
    summary: Vec<(&'static str, String)>,
) -> Reply {
    // A random number makes each order distinct, so a member can do the same thing twice.
    let wanted = json!({ "wallet": wallet.key(), "act": act, "number": rand::random::<u32>() });
    let mut form = visit
        .site
        .intake
        .ask(
            &format!("groups/{}/order-form", group.address()),
            Some(wanted),
        )
        .await?;
    if let Some(form) = form.as_object_mut()
        && let Some(Value::Object(payment_format)) = form.remove("payment_format")
    {
        form.extend(payment_format);
    }
    Ok(keep(
        visit,
        Deed::Order {
            act: Box::new(act),
            name,
            summary,
        },
        Some(group),
        wallet,
        form,
    ))
}

/// Prepares a sign-in message (EIP-4361, which CAIP-122 extends to other wallets), and redirects to the page for
/// signing it.
pub(super) fn sign_in(visit: &Visit, wallet: &Wallet) -> Answer {
    let (settings, now) = (&visit.site.settings, visit.clock());
    let (origin, expires) = (&settings.origin, SIGN_IN.after(now));
    let text = folkmoot_wallets::SignIn {
        wallet,
        origin,
        chain_id: &settings.chain_id,
        nonce: &token(),
        issued: now,
        expires,
    }
    .to_string();
    let deed = Deed::SignIn {
        expires,
        back: visit.here().to_owned(),
    };
    // There is no typed data, so its digest must be unpredictable. Anyone who knows a wallet's public key can forge
    // signatures for some digests, such as zero.
    keep(
        visit,
        deed,
        None,
        wallet,
        json!({ "text": text, "digest": token() + &token(), "signatures": 1 }),
    )
}

fn keep(visit: &Visit, deed: Deed, group: Option<&Group>, wallet: &Wallet, form: Value) -> Answer {
    let wallets = match group
        .and_then(|group| group.state.seats.of(wallet.key()))
        .map(|seat| &seat.holder)
    {
        Some(Holder::Keys { wallets, .. }) => wallets.clone(),
        _ => vec![wallet.clone()],
    };
    let filled = Filled::of(visit);
    // Parsed JSON takes several times as much memory as its text.
    let bytes = 4 * form.to_string().len() + 3 * filled.bytes() + visit.csrf.len();
    let group = group.map(Group::address).unwrap_or_default().to_owned();
    let paper = Paper {
        deed,
        group,
        form,
        wallets,
        signatures: Vec::new(),
        filled,
        author: visit.csrf.clone(),
        receipt: None,
    };
    Answer::at(format!(
        "/sign/{}",
        visit
            .site
            .papers
            .put(paper, bytes, visit.from, visit.clock())
    ))
}

impl Paper {
    /// Returns a string field of the data to sign.
    pub(super) fn said(&self, key: &str) -> &str {
        self.form[key].as_str().unwrap_or_default()
    }

    /// Returns the number of signatures that are still needed.
    pub(super) fn missing(&self) -> u64 {
        self.form["signatures"]
            .as_u64()
            .unwrap_or(1)
            .saturating_sub(self.signatures.len() as u64)
    }

    /// Extracts the signature from a wallet's response, and checks that it is from a wallet that may sign.
    pub(super) fn read(&self, answer: &str) -> Result<WalletSignature, Refusal> {
        let answer = serde_json::from_str(answer)
            .ok()
            .filter(Value::is_object)
            .unwrap_or_else(|| answer.into());
        let mut refusal = Refusal::forbidden("signature-foreign");
        let mut digest = [0; 32];
        hex::decode_to_slice(self.said("digest"), &mut digest)
            .map_err(|error| refusal.clone().because(error))?;
        for wallet in &self.wallets {
            match folkmoot_wallets::collect(wallet, &answer, &digest, self.said("text")) {
                Ok(signature) => return Ok(signature),
                Err(error) => refusal = refusal.because(format!("wallet {wallet}: {error}")),
            }
        }
        Err(refusal)
    }

    pub(super) fn add(&mut self, signature: WalletSignature) {
        if self.missing() > 0 && self.wallets.contains(&signature.wallet) {
            self.wallets.retain(|wallet| *wallet != signature.wallet);
            self.signatures.push(signature);
        }
    }

    /// Submits the signed message to the relayer, and returns the ID of its receipt.
    pub(super) async fn hand_in(&self, visit: &Visit) -> Result<String, Refusal> {
        let (path, mut body) = match &self.deed {
            Deed::Ballot(proposal, _) => {
                let fields = ["choice", "reason", "revision", "expires"]
                    .map(|key| (key, self.form[key].clone()));
                (
                    format!("proposals/{proposal}/ballots"),
                    fields.into_iter().collect(),
                )
            }
            _ => ("orders".to_owned(), self.form["order"].clone()),
        };
        body["signatures"] = json!(self.signatures);
        let taken = visit
            .site
            .intake
            .ask(&format!("groups/{}/{path}", self.group), Some(body))
            .await?;
        Ok(taken["receipt"].as_str().unwrap_or_default().to_owned())
    }
}
