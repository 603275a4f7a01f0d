//! Keeps the co-ops' names, texts and books on the site, through the services that the web app uses.

use std::sync::Arc;

use folkmoot_api::books::Entry;
use folkmoot_api::msg::ExecuteMsg;
use folkmoot_rules::ProposalId;
use folkmoot_runtime::Visit;
use folkmoot_runtime::demo::DemoTasks;
use folkmoot_services::Error;
use folkmoot_services::books::{self, NewIncome, PaymentRequest};
use folkmoot_services::discussion::comments;
use folkmoot_services::register::{Privacy, PrivateText, Profile, add_texts};
use folkmoot_services::seal::seal;
use folkmoot_services::secret::random_token;
use folkmoot_words::Words;

use crate::client::group::Group;
use crate::error::{Context, StoryResult, broken};
use crate::people::Person;

pub(crate) const CURRENCY: &str = "EUR";

pub(crate) const fn cents(euros: u64) -> u64 {
    euros * 100
}

pub(crate) fn attempt<T>(what: &str, result: Result<T, Error>) -> StoryResult<T> {
    result.map_err(broken).context(what)
}

#[derive(Clone)]
pub(crate) struct Site(pub(crate) Arc<folkmoot_runtime::Site>);

impl Site {
    async fn visit(&self, person: &Person) -> Result<Visit, Error> {
        self.0.visit(person.wallet().key(), &Words::default()).await
    }

    pub(crate) fn tasks_of(&self, wallet: &str) -> Option<DemoTasks> {
        self.0.demo.as_ref()?.tasks_of(wallet)
    }

    /// Shows these tasks to a visitor.
    pub(crate) fn assign(&self, wallet: &str, tasks: DemoTasks) {
        if let Some(demo) = &self.0.demo {
            demo.assign(wallet, tasks);
        }
    }

    /// Adds a comment to a proposal's discussion, as if `author` had posted it at the Unix time `at`.
    pub(crate) async fn comment(
        &self,
        group: &str,
        proposal: ProposalId,
        author: &Person,
        at: u64,
        text: &str,
    ) -> Result<(), Error> {
        let (model, author) = (Arc::clone(&self.0.model.borrow()), author.wallet());
        let group = model
            .group(group)
            .ok_or(Error::missing("group-not-followed"))?;
        comments::add_for_demo(&self.0.db, &model, group, proposal, author.key(), at, text).await?;
        Ok(())
    }

    /// Waits until the site has read the latest block.
    pub(crate) async fn sign_in(&self, person: &Person, group: &Group<'_>) -> StoryResult<Visit> {
        group
            .host
            .settle()
            .await
            .context("waiting for the server")?;
        attempt("signing in", self.visit(person).await)
    }

    /// Makes a new group members-only, with books and these private names.
    pub(crate) async fn register(
        &self,
        founder: &Person,
        group: &Group<'_>,
        names: &[PrivateText],
    ) -> StoryResult<()> {
        let profile = Profile {
            group: group.address.clone(),
            privacy: Privacy::Members,
            currency: CURRENCY.to_owned(),
            ..Profile::default()
        };
        let storing = async {
            let member = self.visit(founder).await?;
            let cx = member.context();
            let mut transaction = cx.db.begin_write().await?;
            profile.create(transaction.connection()).await?;
            add_texts(transaction.connection(), &group.address, names, cx.now()).await?;
            transaction.commit().await?;
            Ok(cx.registers.refresh(cx.db).await?)
        };
        attempt("storing the register", storing.await)
    }

    /// Sends a message to the person's own group, with references in place of its texts.
    pub(crate) async fn send(
        &self,
        person: &Person,
        group: &Group<'_>,
        mut message: ExecuteMsg,
    ) -> StoryResult<()> {
        let member = self.sign_in(person, group).await?;
        let cx = member.context();
        let sealing = async { seal(cx, cx.group(&group.address)?, &mut message).await };
        attempt("storing private texts", sealing.await)?;
        let sent = group.call(person.own_account()?, message).await;
        sent.map(drop)
            .context(format!("{} acts in {}", person.name, group.name))
    }

    /// Stores the details of a payment from a group's books, and returns the message that proposes it.
    pub(crate) async fn request_payment(
        &self,
        person: &Person,
        group: &Group<'_>,
        request: PaymentRequest,
    ) -> StoryResult<ExecuteMsg> {
        let member = self.sign_in(person, group).await?;
        let cx = member.context();
        let requesting =
            async { books::request_payment(cx, cx.group(&group.address)?, request).await };
        Ok(attempt("requesting a payment", requesting.await)?.message)
    }

    /// Stores the details of some income, and returns the entry to record.
    pub(crate) async fn income(
        &self,
        treasurer: &Person,
        group: &Group<'_>,
        description: &str,
        euros: u64,
    ) -> StoryResult<Entry> {
        let member = self.sign_in(treasurer, group).await?;
        let cx = member.context();
        let income = NewIncome {
            amount: cents(euros),
            description: description.to_owned(),
            payer: None,
            date: None,
            opening: None,
            unrelated: false,
        };
        let recording = async {
            books::record_income(cx, cx.group(&group.address)?, income, &random_token()).await
        };
        Ok(attempt("recording income", recording.await)?.entry)
    }

    /// Marks all of a group's approved payments as paid.
    pub(crate) async fn pay_all(&self, treasurer: &Person, group: &Group<'_>) -> StoryResult<()> {
        let member = self.sign_in(treasurer, group).await?;
        let cx = member.context();
        let paying = async {
            let group = cx.group(&group.address)?;
            for payment in books::status(cx, group).await?.to_pay {
                books::mark_paid(cx, group, &payment.id, "Bank transfer").await?;
            }
            Ok(())
        };
        attempt("marking payments as paid", paying.await)
    }
}
