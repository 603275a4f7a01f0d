//! `folkmoot demo`: plays and narrates an example story, and then lets visitors take part in the web app.

mod external_chain;
mod story_choice;

use std::cell::RefCell;

use clap::builder::{PossibleValue, PossibleValuesParser, TypedValueParser};
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_stories::scene::{Chapter, Scene};
use folkmoot_stories::two_sites::{self, TwoSites};
use folkmoot_stories::variations::{Variation, all};
use folkmoot_stories::{
    ChainConfig, HostError, Reporter, Rpc, Step, Story, StoryError, StoryResult, playground,
};
use serde::Serialize;

use self::story_choice::StoryChoice;
use crate::output::{Report, bold, good};
use crate::runtime::stop_signal;
use crate::{CliError, Output};

/// The column at which a step's text begins, after its time.
const MARGIN: usize = 15;
/// Public for the tests.
///
/// The maximum line length, in characters.
pub const WIDTH: usize = 92;

/// Play an example story step by step, then try the web app yourself
#[derive(clap::Args, Debug)]
#[command(
    after_help = "Without options, it skips to where you take part: a joint decision of three co-ops, and a payment that you can stop.\n\nExample:\n  folkmoot demo --story two-houses --once\n  folkmoot demo --node http://127.0.0.1:26657 --key NAME"
)]
pub struct Args {
    #[command(flatten)]
    choice: StoryChoice,
    /// The story to play: two clubs' barbecue on one site or on two, oversight by stakeholders, groups without leaders, shared resources, or a secret election
    #[arg(long, value_name = "NAME", default_value = "joint-venture", value_parser = story_parser())]
    pub story: &'static Story,
    /// Exit when the story ends, instead of serving the web app
    #[arg(long)]
    pub once: bool,
    /// After the joint-venture story, play each of its other possible outcomes
    #[arg(long)]
    pub variations: bool,
    /// For the commons story: store its data in this empty PostgreSQL database
    #[arg(long, value_name = "URL")]
    postgres: Option<String>,
    /// For the commons story: publish events to this NATS or Kafka broker
    #[arg(long, value_name = "URL")]
    broker: Option<String>,
    /// For the commons story: accept tokens from this identity provider
    #[arg(long, value_name = "URL")]
    oidc_issuer: Option<String>,
    /// For the commons story: serve metrics on this address
    #[arg(long, value_name = "HOST:PORT")]
    admin_listen: Option<std::net::SocketAddr>,
    #[command(flatten, next_help_heading = "On another chain")]
    place: external_chain::ChainChoiceArgs,
}

impl Args {
    /// Whether the user only wants to try the web app. The terminal then tells only the story that continues there.
    fn is_first_look(&self) -> bool {
        self.choice.is_default && !self.once && !self.variations && self.place.is_built_in()
    }
}

/// Parses a story's name, and lists all the names in the help.
fn story_parser() -> impl TypedValueParser<Value = &'static Story> {
    let stories = Story::all().chain([&two_sites::STORY]);
    PossibleValuesParser::new(stories.map(|story| PossibleValue::new(story.name))).try_map(|name| {
        if name == two_sites::STORY.name {
            Ok(&two_sites::STORY)
        } else {
            name.parse::<&'static Story>()
        }
    })
}

/// Runs the demo. Ctrl-C stops it, even in the middle of the story.
pub async fn run(args: Args, output: &mut Output) -> Result<(), CliError> {
    let mut story = std::pin::pin!(play(&args, output));
    tokio::select! {
        stopped = stop_signal() => {
            hide_shutdown();
            stopped
        }
        ended = &mut story => ended,
    }
}

/// The demo's servers stop one after another, and each would warn that it can't reach the others.
fn hide_shutdown() {
    folkmoot_daemon::log::stop();
}

async fn play(args: &Args, output: &mut Output) -> Result<(), CliError> {
    let failed = |error| CliError::other("the demo can't start", error);
    if args.variations && !args.story.varies() {
        return Err(CliError::refused(format!(
            "only the joint-venture story has variations; {} has none",
            args.story
        )));
    }
    if args.story.name == two_sites::STORY.name {
        return play_on_two_sites(args, output).await;
    }
    let chain_config = args.place.open(args.story).await?;
    let host = host(chain_config.clone()).await.map_err(failed)?;
    host.use_services(folkmoot_stories::Services {
        postgres: args.postgres.clone(),
        broker: args.broker.clone(),
        oidc_issuer: args.oidc_issuer.clone(),
        admin_listen: args.admin_listen,
    })
    .await;
    let open = Endpoints::of(&host).await;
    if output.is_json() {
        output.object(&open)?;
    }
    if args.is_first_look() && !output.is_json() {
        output.line("Setting up the demo's groups. This takes a moment.")?;
    } else {
        let narrator = Narrator::of(output, args.story);
        let result = args.story.play(&host, &narrator).await;
        narrator.end(result)?;
    }
    if args.variations {
        variations(chain_config.as_ref(), output).await?;
    }
    if args.once {
        hide_shutdown();
        return Ok(());
    }
    serve(&host, args.story, &open, output).await
}

async fn play_on_two_sites(args: &Args, output: &mut Output) -> Result<(), CliError> {
    if !args.place.is_built_in() {
        return Err(CliError::refused(
            "the two-sites story starts two chains of its own, so leave out --node",
        ));
    }
    let sites = TwoSites::start().await;
    let sites = sites.map_err(|error| CliError::other("the demo can't start", error))?;
    let both = [&sites.outdoors, &sites.swimmers];
    if output.is_json() {
        for site in both {
            output.object(&Endpoints::of(&site.host).await)?;
        }
    }
    let narrator = Narrator::of(output, args.story);
    let result = sites.play(&narrator).await;
    narrator.end(result)?;
    if args.once {
        hide_shutdown();
        return Ok(());
    }
    if !output.is_json() {
        let heading = bold("Explore the results on either site. Press Ctrl-C to stop.");
        output.line(&format!("\n{heading}"))?;
    }
    for site in both {
        let (group, url) = (site.club_name(), site.url());
        if output.is_json() {
            output.object(&serde_json::json!({ "step": "pages", "url": url, "group": group }))?;
        } else {
            output.line(&format!("{group}: {url}"))?;
        }
    }
    sites.serve().await;
    std::future::pending().await
}

/// Serves the web app until the command is stopped.
async fn serve(
    host: &Rpc,
    story: &Story,
    open: &Endpoints,
    output: &mut Output,
) -> Result<(), CliError> {
    let opened = host.open_pages().await;
    let (site, requests) =
        opened.map_err(|error| CliError::other("the demo can't start", error))?;
    let url = site.url().to_owned();
    // The playground needs the built-in chain: on another, time can't be moved and a seat would cost real coins.
    let (scene, commands) = match requests {
        Some(requests) => {
            let (visits, repeats, today) = (requests.visits, requests.repeats, SystemClock.now());
            let scene = Scene::after(story, host, site, visits, repeats, today).await;
            (scene, Some(requests.commands))
        }
        None => (Ok(Scene::default()), None),
    };
    let scene = scene.map_err(|error| CliError::other("the demo can't start", error))?;
    if output.is_json() {
        output.object(&serde_json::json!({ "step": "pages", "url": url }))?;
    } else {
        let chapters = scene.introduction();
        for chapter in &chapters {
            print_chapter(chapter, output)?;
        }
        let invitation = if chapters.is_empty() {
            "Explore the results and try voting:"
        } else {
            "Open this address, and choose \"Try the demo\":"
        };
        output.line(&format!("\n{} {url}\n{}", bold(invitation), open.words()))?;
    }
    if let Some(commands) = commands {
        tokio::join!(playground::serve(host, commands), scene.serve());
    }
    std::future::pending().await
}

fn print_chapter(chapter: &Chapter, output: &mut Output) -> Result<(), CliError> {
    output.line(&format!("\n{}", bold(chapter.heading)))?;
    for line in chapter.paragraphs.iter().flat_map(|text| wrap(text, 0)) {
        output.line(&line)?;
    }
    output.line(&good(chapter.task))
}

/// Connects to the given chain, or else starts an embedded one.
async fn host(chain_config: Option<ChainConfig>) -> Result<Rpc, HostError> {
    match chain_config {
        Some(chain_config) => Rpc::connect(chain_config).await,
        None => Rpc::embedded().await,
    }
}

/// Plays each variation with its own people and groups.
async fn variations(
    chain_config: Option<&ChainConfig>,
    output: &mut Output,
) -> Result<(), CliError> {
    if !output.is_json() {
        output.line(&format!("\n{}", bold("What else could have happened")))?;
    }
    let mut played = 0;
    for (number, variation) in all().enumerate() {
        let chain_config = chain_config.map(|chain_config| ChainConfig {
            edition: format!("{} {number}", chain_config.edition),
            ..chain_config.clone()
        });
        let Variation { name, told, .. } = variation;
        let failed = |error| CliError::other(format!("variation {name} can't start"), error);
        let host = host(chain_config).await.map_err(failed)?;
        let result = variation.play(&host).await;
        let differs = |error| {
            let what = format!("variation {name} did not go as expected");
            CliError::other(what, error)
        };
        result.map_err(differs)?;
        output.print(&Played {
            step: "variation",
            name,
            told,
        })?;
        played += 1;
    }
    if output.is_json() {
        output.object(&Ended {
            step: "done",
            variations: played,
        })?;
    }
    Ok(())
}

/// The report for a variation that ended as expected.
#[derive(Debug, Serialize)]
struct Played {
    step: &'static str,
    name: &'static str,
    told: &'static str,
}

impl Report for Played {
    fn words(&self) -> String {
        let name = format!("{})", self.name);
        format!("{name:MARGIN$}{}", self.told)
    }
}

/// The last JSON object, printed once every variation has ended as expected.
#[derive(Debug, Serialize)]
struct Ended {
    step: &'static str,
    variations: usize,
}

/// The addresses of the chain and the relayer. They are printed first in JSON, and after the story in text.
#[derive(Debug, Serialize)]
struct Endpoints {
    step: &'static str,
    rpc: String,
    api: Option<String>,
}

impl Endpoints {
    async fn of(host: &Rpc) -> Self {
        Self {
            step: "started",
            rpc: host.node_url().to_owned(),
            api: host.api_url().await,
        }
    }

    fn words(&self) -> String {
        let api = self.api.as_deref().unwrap_or("nowhere");
        let rpc = &self.rpc;
        format!(
            "\nThe chain and the relayer are still running: RPC at {rpc}, API at {api}. Press Ctrl-C to stop."
        )
    }
}

/// Public for the tests.
///
/// Prints a story's steps on stdout.
pub struct Narrator<'o> {
    output: RefCell<&'o mut Output>,
    story: &'static Story,
    chapter: RefCell<&'static str>,
    /// The error from a failed write to stdout.
    pub write_error: RefCell<Option<CliError>>,
}

impl<'o> Narrator<'o> {
    pub fn of(output: &'o mut Output, story: &'static Story) -> Self {
        Self {
            output: RefCell::new(output),
            story,
            chapter: RefCell::default(),
            write_error: RefCell::default(),
        }
    }

    /// Converts the story's result. A failed write keeps its own error, so that a closed pipe still ends the command
    /// quietly.
    pub fn end(self, result: StoryResult<()>) -> Result<(), CliError> {
        match (result, self.write_error.into_inner()) {
            (Ok(()), _) => Ok(()),
            (Err(StoryError::Untold { .. }), Some(write_error)) => Err(write_error),
            (Err(error), _) => Err(CliError::other("the story did not go as expected", error)),
        }
    }

    fn print_step(&self, step: &Step) -> Result<(), CliError> {
        let mut output = self.output.borrow_mut();
        if !output.is_json() {
            let chapter = self.story.chapter(step.step);
            if self.chapter.replace(chapter) != chapter {
                output.line(&format!("\n{}", bold(chapter)))?;
            }
        }
        output.print(&StepReport {
            step,
            lasting: self.story.is_lasting(step.step),
        })
    }
}

impl Reporter for Narrator<'_> {
    fn tell(&self, step: Step) -> StoryResult<()> {
        self.print_step(&step).map_err(|error| {
            let reason = error.to_string();
            self.write_error.replace(Some(error));
            StoryError::Untold { reason }
        })
    }
}

/// Public for the tests.
///
/// A step of the story, as it is printed.
#[derive(Serialize)]
pub struct StepReport<'s> {
    #[serde(flatten)]
    pub step: &'s Step,
    /// Whether the step is one of the story's outcomes, which are highlighted.
    #[serde(skip)]
    pub lasting: bool,
}

impl Report for StepReport<'_> {
    fn words(&self) -> String {
        let Self { step, lasting } = self;
        let mut lines = wrap(&step.told, MARGIN).into_iter();
        let first = lines.next().unwrap_or_default();
        let first = if *lasting { good(&first) } else { first };
        let mut words = format!("{:MARGIN$}{first}", time(step));
        for line in lines {
            let line = if *lasting { good(&line) } else { line };
            words.push_str(&format!("\n{:MARGIN$}{line}", ""));
        }
        words
    }
}

/// Formats a step's day and time of day, taking the latter from its RFC 3339 timestamp.
fn time(step: &Step) -> String {
    let time_of_day = step.at.get(11..16).unwrap_or_default();
    format!("Day {}, {time_of_day}", step.day)
}

/// Wraps text to fit to the right of a margin.
fn wrap(text: &str, margin: usize) -> Vec<String> {
    let mut lines: Vec<String> = vec![];
    for word in text.split_whitespace() {
        match lines.last_mut() {
            Some(line) if line.chars().count() + word.chars().count() < WIDTH - margin => {
                line.push(' ');
                line.push_str(word);
            }
            _ => lines.push(word.to_owned()),
        }
    }
    lines
}
