//! `folkmoot document`.

use std::path::PathBuf;

use clap::{Args, Subcommand};
use folkmoot_api::action::Action;
use folkmoot_api::document::{Answer, DocumentKind, DocumentSpec};
use folkmoot_api::msg::DocumentView;
use folkmoot_chain::Client;
use serde::Serialize;
use sha2::{Digest, Sha256};

use crate::args::{ActingArgs, ChainArgs};
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::commands::propose;
use crate::output::{Report, bold, indent};
use crate::{CliError, Output, display, parse};

/// List, check or propose a group's documents, such as its purpose
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot document list wasm1…")]
pub struct DocumentArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// List the latest version of each of a group's documents
    #[command(after_help = "Example:\n  folkmoot document list wasm1… --json")]
    List {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// Show one version of a document, or all of them
    #[command(after_help = "Example:\n  folkmoot document show wasm1… cell-state --version 2")]
    Show {
        /// The group's address or name
        #[arg(value_parser = parse::address)]
        group: String,
        /// The document: purpose, requirements, cell-state or any other name
        #[arg(value_parser = parse::document)]
        document: DocumentKind,
        /// The version to show [default: the latest]
        #[arg(long, value_name = "NUMBER")]
        version: Option<u32>,
        /// Show every version
        #[arg(long, conflicts_with = "version")]
        all: bool,
        #[command(flatten)]
        chain: ChainArgs,
    },
    /// Propose that a group adopts a document. The document's hash is calculated from the file
    #[command(
        after_help = "Example:\n  folkmoot document adopt wasm1… cell-state state.pdf --title 'State of 2028' --uri https://… --answer 3=hours"
    )]
    Adopt {
        #[command(flatten)]
        paper: DocumentFileArgs,
        /// The document's title
        #[arg(long, value_parser = parse::title)]
        title: String,
        /// A link to the document
        #[arg(long)]
        uri: String,
        /// For a cell-state document: a requirement and the agreement that meets it; may be repeated
        #[arg(long, value_name = "REQUIREMENT=AGREEMENT", value_parser = parse::answer)]
        answer: Vec<Answer>,
        #[command(flatten)]
        sign: Box<ActingArgs>,
    },
    /// Check whether a file matches a document that the group adopted, and show which version
    #[command(after_help = "Example:\n  folkmoot document check wasm1… cell-state state.pdf")]
    Check {
        #[command(flatten)]
        paper: DocumentFileArgs,
        #[command(flatten)]
        chain: ChainArgs,
    },
}

/// A document in a file.
#[derive(Args, Debug)]
struct DocumentFileArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The document: purpose, requirements, cell-state or any other name
    #[arg(value_parser = parse::document)]
    document: DocumentKind,
    /// The file that contains the document
    file: PathBuf,
}

impl DocumentFileArgs {
    fn sha256(&self) -> Result<[u8; 32], CliError> {
        let bytes = std::fs::read(&self.file).map_err(CliError::file(&self.file))?;
        Ok(Sha256::digest(bytes).into())
    }
}

#[derive(Debug, Serialize)]
struct Documents {
    group: String,
    name: String,
    documents: Vec<DocumentView>,
}

pub async fn run(args: DocumentArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::List { group, chain } => {
            let client = Client::connect(&chain.node).await?;
            let reader = Reader::new(&client, &group);
            let documents = reader.documents().await?;
            print_documents(&reader, documents, output).await
        }
        Command::Show {
            group,
            document,
            version,
            all,
            chain,
        } => {
            let client = Client::connect(&chain.node).await?;
            let reader = Reader::new(&client, &group);
            let documents = if all {
                reader.document_versions(&document).await?
            } else {
                vec![reader.document(document, version).await?]
            };
            print_documents(&reader, documents, output).await
        }
        Command::Adopt {
            paper,
            title,
            uri,
            answer,
            sign,
        } => {
            let session = Session::acting(&sign).await?;
            let sha256 = paper.sha256()?.into();
            let document = DocumentSpec {
                kind: paper.document,
                title,
                uri,
                sha256,
                answers: answer,
            };
            let title = format!("Adopt {}", document.title);
            let adopt = Action::AdoptDocument(Box::new(document));
            let opened = propose::open_with_action(&session, &paper.group, title, adopt).await?;
            output.print(&opened)
        }
        Command::Check { paper, chain } => check(&paper, &chain, output).await,
    }
}

/// Reports the newest adopted version whose hash matches the file.
async fn check(
    args: &DocumentFileArgs,
    chain: &ChainArgs,
    output: &mut Output,
) -> Result<(), CliError> {
    let sha256 = args.sha256()?;
    let client = Client::connect(&chain.node).await?;
    let reader = Reader::new(&client, &args.group);
    let versions = reader.document_versions(&args.document).await?;
    let mut same = versions
        .into_iter()
        .rev()
        .filter(|adopted| adopted.sha256.as_slice() == sha256);
    let Some(adopted) = same.next() else {
        let (file, document) = (
            args.file.display(),
            display::locale().document(&args.document),
        );
        return Err(CliError::refused(format!(
            "{file} is not a version of {document} that the group adopted: its sha-256 is {}",
            hex::encode(sha256)
        )));
    };
    if !output.is_json() {
        output.line(&format!(
            "{} matches version {}.",
            args.file.display(),
            adopted.version
        ))?;
    }
    print_documents(&reader, vec![adopted], output).await
}

async fn print_documents(
    reader: &Reader<'_>,
    documents: Vec<DocumentView>,
    output: &mut Output,
) -> Result<(), CliError> {
    output.print(&Documents {
        group: reader.address().to_owned(),
        name: reader.group().await?.name,
        documents,
    })
}

impl Report for Documents {
    fn words(&self) -> String {
        let mut lines = vec![bold(&format!("Documents of {}", display::line(&self.name)))];
        if self.documents.is_empty() {
            lines.push("  none yet".to_owned());
        }
        let documents = self.documents.iter();
        lines.extend(documents.map(|document| indent(&display::adopted_document(document))));
        lines.join("\n")
    }
}
