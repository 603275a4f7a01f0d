//! `folkmoot group create` for a founder who isn't the site's operator. The site creates the group, and keeps the email addresses.

use clap::Args;
use folkmoot_api::books;
use folkmoot_api::msg::{InstantiateMsg, SeatSpec};
use folkmoot_chain::Client;
use folkmoot_founding::FOUNDING_WAIT;
use folkmoot_input::members::Member;
use folkmoot_protocol::site_api::founding::{
    CHECK_FOUNDER, CREATE, CreatedGroup, FounderCheck, FoundingInvitee, GroupRequest,
};
use folkmoot_rules::Seconds;
use folkmoot_services::secret::id_of;
use folkmoot_words::{Denomination, is_nobody, say};
use serde::Serialize;

use super::member_list::core_seat;
use crate::args::{ActingArgs, SignArgs};
use crate::commands::invitation::mail_first_batch;
use crate::commands::relay::ConfigArgs;
use crate::commands::site::founder_link::FounderLinks;
use crate::output::{Report, bold, print_stderr};
use crate::signing::web_app::{SignInArgs, WebApp};
use crate::site_discovery::{is_operator, site_of_chain};
use crate::{CliError, Output, display, parse};

/// The lifetime of the link that the command makes for itself in the site's own home folder.
const OWN_LINK_LIFETIME: Seconds = Seconds::minutes(10);

#[derive(Args, Debug)]
pub struct PrivateArgs {
    /// Your name or email address in the members file. That member gets your key, and invites the others
    #[arg(long, value_name = "PERSON")]
    me: Option<String>,
    /// The currency of the group's books, on a site [default for a founder with a key: EUR]
    #[arg(long, value_name = "CODE", value_parser = currency)]
    pub(super) currency: Option<String>,
    /// Your founder's link. The host needs none
    #[arg(long, value_name = "URL")]
    link: Option<String>,
    /// The address of the site [default: the link's]
    #[arg(
        long,
        env = "FOLKMOOT_RELAYER",
        value_name = "URL",
        hide_env_values = true
    )]
    relayer: Option<String>,
}

fn currency(text: &str) -> Result<String, &'static str> {
    let code = text.trim().to_uppercase();
    Denomination::of_books(&books::denom(&code))
        .map(|_| code)
        .ok_or("write a currency's code, such as EUR or USD")
}

impl PrivateArgs {
    /// Whether the site's account creates the group. On a site's own chain, only the operator can do that by transaction.
    pub async fn needs_site_to_create(&self, sign: &SignArgs) -> bool {
        if self.me.is_some() || self.link.is_some() {
            return true;
        }
        match site_of_node(sign).await {
            Some(_) => !is_operator(&sign.signer),
            None => self.currency.is_some(),
        }
    }

    pub fn is_given(&self) -> bool {
        [&self.relayer, &self.me, &self.currency, &self.link]
            .iter()
            .any(|option| option.is_some())
    }

    pub fn currency(&self) -> &str {
        self.currency.as_deref().unwrap_or("EUR")
    }

    /// A whole link decides, so that its secret never goes to another site.
    async fn address(&self, sign: &SignArgs) -> Result<String, CliError> {
        let link = self
            .link
            .as_deref()
            .and_then(|link| reqwest::Url::parse(link).ok());
        let origin = link.map(|link| link.origin().ascii_serialization());
        if let Some(named) = origin.or_else(|| self.relayer.clone()) {
            return Ok(named);
        }
        site_of_node(sign).await.ok_or_else(|| {
            CliError::refused("--me, --currency and email addresses need a site: give your whole founder's link with --link, or the site's address with --relayer")
        })
    }
}

/// A node that can't be reached is reported by the step that needs it.
async fn site_of_node(sign: &SignArgs) -> Option<String> {
    let client = Client::connect(&sign.chain.node).await.ok()?;
    site_of_chain(&sign.chain, &sign.signer.keys.home, client.chain_id())
}

pub struct PrivateGroup {
    pub group: InstantiateMsg,
    pub invitees: Vec<Member>,
    pub bylaws: bool,
    pub public: bool,
    pub salt: String,
}

#[derive(Serialize)]
struct Created {
    #[serde(flatten)]
    on_site: CreatedGroup,
    name: String,
    currency: String,
    public: bool,
    seats: usize,
    invited: Vec<FoundingInvitee>,
    /// The number of invitations that this command had the site email.
    mailed: usize,
    /// `None` if nobody inherits. The site's account never does.
    heir: Option<String>,
    dry_run: bool,
    #[serde(skip)]
    rules: String,
    #[serde(skip)]
    has_voting_group: bool,
}

pub async fn run(
    group: PrivateGroup,
    site: &PrivateArgs,
    sign: &SignArgs,
    output: &mut Output,
) -> Result<(), CliError> {
    let acting = ActingArgs::through(site.address(sign).await?, sign);
    let signer = &sign.signer;
    if signer.key.is_none() && is_operator(signer) {
        return Err(CliError::refused(
            "only a member can invite the others, and the site's operator is not a member. Make that member a key with \
             `folkmoot keys new NAME`, and add `--key NAME --me EMAIL`. For a founder with a passkey, use \
             `folkmoot site founder-link new`",
        ));
    }
    let mut created = WebApp::with(&SignInArgs::from(&acting), async |app| {
        let request = request(app, group, site, sign.dry_run).await?;
        let home = &signer.keys.home;
        let running = home.site().and_then(|home| home.running());
        if site.link.is_some() || running.is_none_or(|own| Some(own.api) != acting.relayer) {
            return send(app, request, site.link.as_deref()).await;
        }
        let links = FounderLinks::open(&ConfigArgs {
            config: None,
            home: home.clone(),
        })
        .await?;
        let own = links
            .create("folkmoot group create", OWN_LINK_LIFETIME)
            .await?;
        let sent = send(app, request, Some(&own.link)).await;
        // This fails if the link was used, and then it stays in the list.
        drop(links.revoke(&own.id).await);
        sent
    })
    .await?;
    if created.on_site.can_mail && !created.invited.is_empty() && !sign.dry_run {
        let address = &created.on_site.address;
        match mail_first_batch(address, acting).await {
            Ok(count) => created.mailed = count,
            Err(error) => print_stderr(&format!(
                "warning: the invitations weren't emailed: {error}. Try again with `folkmoot invitation send {address} 1`."
            )),
        }
    }
    output.print(&created)
}

async fn request(
    app: &WebApp,
    mut new: PrivateGroup,
    site: &PrivateArgs,
    dry_run: bool,
) -> Result<GroupRequest, CliError> {
    let email = seat_founder(&mut new, site.me.as_deref(), &app.wallet()?)?;
    // A signature is secret and always the same, so running the command again finds the same group.
    let seed_text = format!(
        "Folkmoot new group\n{}\n{}\n{}",
        new.group.name,
        site.currency(),
        new.salt
    );
    let seed = id_of(&app.sign(&seed_text).await?);
    let invitees = new.invitees.into_iter().map(|row| FoundingInvitee {
        name: row.name,
        email: row.email,
        standing: row.standing,
    });
    Ok(GroupRequest {
        name: new.group.name,
        charter: new.group.charter,
        public: new.public,
        seats: new.group.seats,
        invitees: invitees.collect(),
        currency: Some(site.currency().to_owned()),
        bylaws: new.bylaws,
        email,
        link_secret: None,
        seed,
        dry_run,
    })
}

/// Gives the founder's row the founder's key instead of an invitation, and returns that row's email address.
fn seat_founder(
    new: &mut PrivateGroup,
    me: Option<&str>,
    wallet: &str,
) -> Result<Option<String>, CliError> {
    let is_seated = new.group.seats.iter().any(|seat| seat.brings(wallet));
    let me = match me {
        Some(me) => me.trim(),
        None if is_seated || new.invitees.is_empty() => return Ok(None),
        None => {
            return Err(CliError::refused(
                "say which member you are: add --me with your name or email address, as the members file has it",
            ));
        }
    };
    let is_me = |cell: &str| cell.to_lowercase() == me.to_lowercase();
    let rows = new.invitees.extract_if(.., |row| {
        is_me(&row.name) || row.email.as_deref().is_some_and(is_me)
    });
    match rows.collect::<Vec<_>>().as_slice() {
        [] if is_seated => Ok(me.contains('@').then(|| me.to_owned())),
        [row] if is_seated => Ok(row.email.clone()),
        [row] => {
            let seat = core_seat((row.name.clone(), parse::holder(wallet)?));
            new.group.seats.insert(
                0,
                SeatSpec {
                    standing: row.standing,
                    ..seat
                },
            );
            Ok(row.email.clone())
        }
        rows => Err(CliError::refused(format!(
            "--me {me:?} must match the name or email address of one row without a wallet, but matches {}",
            rows.len()
        ))),
    }
}

/// Returns the last segment of a link's path.
fn secret_of(link: &str) -> Option<String> {
    let path = link.trim().split(['?', '#']).next()?;
    path.trim_end_matches('/')
        .rsplit('/')
        .next()
        .map(str::to_owned)
}

async fn send(
    app: &WebApp,
    mut request: GroupRequest,
    link: Option<&str>,
) -> Result<Created, CliError> {
    let check = FounderCheck {
        link_secret: link.and_then(secret_of),
    };
    app.call(&CHECK_FOUNDER, &[], &check).await?;
    request.link_secret = check.link_secret;
    let has_voting_group = request
        .seats
        .iter()
        .any(|seat| seat.standing.is_core() && seat.holder.is_group());
    Ok(Created {
        has_voting_group,
        on_site: app.call(&CREATE, &[], &request).await?,
        rules: display::charter(display::locale(), &request.charter),
        heir: request.charter.heir.filter(|heir| !is_nobody(heir)),
        name: request.name,
        currency: request.currency.unwrap_or_default(),
        public: request.public,
        seats: request.seats.len(),
        invited: request.invitees,
        mailed: 0,
        dry_run: request.dry_run,
    })
}

impl Report for Created {
    fn words(&self) -> String {
        let Self {
            on_site,
            currency,
            mailed,
            ..
        } = self;
        let address = &on_site.address;
        let name = bold(&display::line(&self.name));
        let verb = match (on_site.resumed, self.dry_run) {
            (true, _) => "already exists",
            (false, true) => "would be created",
            (false, false) => "was created",
        };
        let members = display::count(self.seats as u64, "member");
        let invitations = display::count(self.invited.len() as u64, "invitation");
        let readers = if self.public {
            "Anybody"
        } else {
            "Only its members"
        };
        let mut lines = vec![
            format!("{name} {verb} at {address} with {members} and {invitations}."),
            format!("{readers} can read it. It keeps books in {currency}."),
            self.rules.clone(),
            display::locale().first_heir(self.heir.as_deref(), ""),
        ];
        if self.has_voting_group {
            lines.push(say!(display::locale(), "plan-waits-for-groups"));
        }
        if !self.invited.is_empty() {
            lines.push(format!("Proposals can start once more than half of the founding members have joined, or after {FOUNDING_WAIT}."));
        }
        if *mailed > 0 {
            lines.push(format!(
                "{} queued for emailing.",
                display::count(*mailed as u64, "invitation")
            ));
        }
        if *mailed < self.invited.len() && !self.dry_run {
            lines.push(format!(
                "Print the links that weren't emailed: folkmoot invitation send {address} 1 --print"
            ));
        }
        match on_site.confirmation_sent {
            Some(true) => lines.push(
                "To get news of votes, open the link that the site emailed to you.".to_owned(),
            ),
            Some(false) => lines.push(
                "The site couldn't email you. Enter your address on its Notifications page."
                    .to_owned(),
            ),
            None => {}
        }
        lines.join("\n")
    }
}
