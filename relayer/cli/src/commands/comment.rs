//! `folkmoot comment`.

use clap::{Args, Subcommand};
use folkmoot_rules::ProposalId;
use folkmoot_services::discussion::routes::{
    ADD, Comment, Comments, LIST, NewComment, PostedComment,
};
use folkmoot_services::paging::PageQuery;
use folkmoot_words::Words;

use crate::output::Report;
use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output, display};

/// Read or add to a proposal's discussion
#[derive(Args, Debug)]
#[command(
    after_help = "These commands sign in to the group's site with your key. In a joint decision, all partners' members share the discussion of the joint group's proposal. Your own group's vote on it has a separate one.\n\nExample:\n  folkmoot comment list wasm1… 3"
)]
pub struct CommentArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Print the comments on a proposal, and who can read them
    #[command(after_help = "Example:\n  folkmoot comment list wasm1… 3")]
    List {
        #[command(flatten)]
        site: OnSite,
        /// The proposal's number
        proposal: ProposalId,
    },
    /// Comment on a proposal
    #[command(
        after_help = "Example:\n  folkmoot comment add wasm1… 3 \"Is there a vegetarian option?\""
    )]
    Add {
        #[command(flatten)]
        site: OnSite,
        /// The proposal's number
        proposal: ProposalId,
        /// The comment, of at most 4,000 bytes
        text: String,
        /// Reply to the comment with this number
        #[arg(long, value_name = "NUMBER")]
        reply_to: Option<i64>,
    },
}

pub async fn run(args: CommentArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::List { site, proposal } => {
            let number = proposal.to_string();
            let work = async |app: &WebApp| all_comments(app, &site.group, &number).await;
            site.report(output, work).await
        }
        Command::Add {
            site,
            proposal,
            text,
            reply_to,
        } => {
            let number = proposal.to_string();
            let comment = NewComment { text, reply_to };
            let work = async |app: &WebApp| app.call(&ADD, &[&site.group, &number], &comment).await;
            site.report(output, work).await
        }
    }
}

async fn all_comments(app: &WebApp, group: &str, proposal: &str) -> Result<Comments, CliError> {
    let path = [group, proposal];
    let mut all = app.call(&LIST, &path, &PageQuery::default()).await?;
    while let Some(cursor) = all.next.take() {
        let query = PageQuery {
            cursor: Some(cursor),
            limit: None,
        };
        let page = app.call(&LIST, &path, &query).await?;
        all.comments.extend(page.comments);
        all.next = page.next;
    }
    Ok(all)
}

impl Report for Comments {
    fn words(&self) -> String {
        let mut paragraphs: Vec<_> = self.comments.iter().map(describe).collect();
        if paragraphs.is_empty() {
            paragraphs.push("No comments yet.".to_owned());
        }
        paragraphs.push(display::line(&self.readers));
        paragraphs.join("\n\n")
    }
}

fn describe(comment: &Comment) -> String {
    let mut heading = vec![format!("#{} {}", comment.id, comment.author)];
    heading.extend(comment.author_group.clone());
    heading.push(Words::default().instant(comment.at));
    heading.extend(comment.reply_to.map(|id| format!("in reply to #{id}")));
    format!(
        "{}\n{}",
        display::line(&heading.join(", ")),
        display::text(&comment.text)
    )
}

impl Report for PostedComment {
    fn words(&self) -> String {
        format!(
            "Posted comment #{}. {}",
            self.id,
            display::line(&self.readers)
        )
    }
}
