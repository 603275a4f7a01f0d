//! Finds the group contract's code on the chain, and uploads it if it is missing.

use std::path::{Path, PathBuf};

use clap::Args;
use folkmoot_chain::{Access, Checksum, Client, CodeInfo, attribute, gzipped, store_code};
use folkmoot_founding::StandardBox;
use sha2::{Digest, Sha256};

use super::session::Session;
use super::transaction::Sent;
use crate::output::print_stderr;
use crate::{CliError, display};

/// Which code is the group's.
#[derive(Args, Debug, Clone, Default)]
pub struct CodeArgs {
    /// The code ID of the group contract on the chain [default: found automatically]
    #[arg(long, env = "FOLKMOOT_CODE", value_name = "ID", hide_env_values = true)]
    pub code: Option<u64>,
    /// The contract's wasm file, to find on the chain by checksum or to upload for a new group [default: built in]
    #[arg(
        long,
        env = "FOLKMOOT_WASM",
        value_name = "FILE",
        hide_env_values = true
    )]
    pub wasm: Option<PathBuf>,
}

/// The result of looking for the group contract's code on the chain.
#[derive(Debug, Clone)]
pub enum Code {
    Stored(CodeInfo),
    /// The code isn't on the chain, so this wasm has to be uploaded first.
    Missing {
        wasm: Vec<u8>,
        checksum: Checksum,
    },
}

impl Code {
    pub fn checksum(&self) -> Checksum {
        match self {
            Self::Stored(code) => code.checksum,
            Self::Missing { checksum, .. } => *checksum,
        }
    }

    /// Returns the code's details for computing addresses. Missing code gets the ID 0.
    pub fn info(&self) -> CodeInfo {
        match self {
            Self::Stored(code) => code.clone(),
            Self::Missing { checksum, .. } => CodeInfo {
                id: 0,
                creator: String::new(),
                checksum: *checksum,
            },
        }
    }
}

/// Whether this is the embedded chain's native code. There a new group can open proposals at once. On other chains it
/// has to wait for the next block.
pub fn is_native(code: &CodeInfo) -> bool {
    code.checksum.0 == folkmoot_embedded::group_code().checksum
}

/// Whether this is the group contract as a release has shipped it.
pub fn is_released(code: &CodeInfo) -> bool {
    is_current(code) || earlier_version(code).is_some()
}

/// Whether this is the group contract of this release.
pub fn is_current(code: &CodeInfo) -> bool {
    is_native(code) || code.checksum == checksum_of(folkmoot_embedded::GROUP_WASM)
}

/// Returns the group contract's name and version, if an earlier release shipped this code.
pub fn earlier_version(code: &CodeInfo) -> Option<String> {
    let earlier = folkmoot_embedded::earlier_releases().into_iter().flatten();
    let mut groups = earlier.filter(|released| released.name == "folkmoot-group");
    let found = groups.find(|released| released.checksum == code.checksum.0)?;
    Some(format!("{} {}", found.name, found.version))
}

fn checksum_of(wasm: &[u8]) -> Checksum {
    Checksum(Sha256::digest(wasm).into())
}

/// Finds the code of existing groups. Returns the first that applies: `--code`, the embedded chain's own, `--wasm`, the
/// chain's only code, the built-in wasm.
pub async fn group_code(client: &Client, args: &CodeArgs) -> Result<CodeInfo, CliError> {
    if let Some(id) = args.code {
        return by_id(client, id).await;
    }
    let only_code = |codes: &[CodeInfo]| match codes {
        [only] => Some(only.clone()),
        _ => None,
    };
    let codes = possible_codes(client).await?.into_iter();
    let codes = codes.map(|(code, _)| code).collect();
    match find_among(codes, args, only_code)? {
        Code::Stored(code) => Ok(code),
        Code::Missing { checksum, .. } => Err(CliError::refused(format!(
            "chain {} has no code {checksum}: upload it with `folkmoot deploy` or `folkmoot group create`, or choose \
             a different code with --code",
            client.chain_id()
        ))),
    }
}

/// Like [`group_code`], for commands that list a code's groups. Unless `--code` is given, notes on stderr that the
/// chain has other codes. They aren't searched, because any contract can claim to be a group.
pub async fn code_to_search(client: &Client, args: &CodeArgs) -> Result<CodeInfo, CliError> {
    let code = group_code(client, args).await?;
    if args.code.is_none() {
        let codes = possible_codes(client).await?;
        let ids: Vec<u64> = codes.iter().map(|(code, _)| code.id).collect();
        if let Some(note) = other_codes_note(code.id, &ids) {
            print_stderr(&note);
        }
    }
    Ok(code)
}

/// Describes the codes that weren't searched, or returns `None` if there are none.
pub fn other_codes_note(searched: u64, all: &[u64]) -> Option<String> {
    const MAX_LISTED: usize = 10;
    let others = all.iter().filter(|id| **id != searched);
    let others: Vec<String> = others.map(u64::to_string).collect();
    let listed = match others.len() {
        0 => return None,
        1..=MAX_LISTED => format!(" ({})", others.join(", ")),
        _ => String::new(),
    };
    Some(format!(
        "note: only groups that run code {searched} were searched, and this chain has {}{listed}. To find groups \
         on another release of the contract, pass --code ID",
        display::count(others.len() as u64, "other code")
    ))
}

/// Finds the code for a new group, which may still have to be uploaded. An unknown code is never chosen unless an option
/// names it, because the new contract gets the group's deposit.
pub async fn find(session: &Session, args: &CodeArgs) -> Result<Code, CliError> {
    find_preferring(session, args, |_| None).await
}

/// Like [`find`], but `preferred` may pick any stored code if no option names one.
pub async fn find_preferring(
    session: &Session,
    args: &CodeArgs,
    preferred: impl FnOnce(&[CodeInfo]) -> Option<CodeInfo>,
) -> Result<Code, CliError> {
    let (client, founder) = (&session.client, &session.address);
    if let Some(id) = args.code {
        return by_id(client, id).await.map(Code::Stored);
    }
    let stored = possible_codes(client).await?;
    let all: Vec<_> = stored.iter().map(|(code, _)| code.clone()).collect();
    let preferred = preferred(&all);
    let rules = client.upload_rules(founder).await?;
    let can_store_own = rules.upload.allows(founder) && rules.instantiate.allows(founder);
    let codes = in_order_of_use(stored, founder, can_store_own);
    find_among(codes, args, |_| preferred)
}

/// Puts the codes that everybody may instantiate first. Anybody can store a copy that nobody may use, so those that
/// `founder` can't use are left out if the founder can store another.
pub fn in_order_of_use(
    mut stored: Vec<(CodeInfo, Access)>,
    founder: &str,
    can_store_own: bool,
) -> Vec<CodeInfo> {
    if can_store_own {
        stored.retain(|(_, access)| access.allows(founder));
    }
    stored.sort_by_key(|(_, access)| (*access != Access::Everybody, !access.allows(founder)));
    stored.into_iter().map(|(code, _)| code).collect()
}

/// A chain that runs the contract natively never needs a wasm.
fn find_among(
    codes: Vec<CodeInfo>,
    args: &CodeArgs,
    preferred: impl FnOnce(&[CodeInfo]) -> Option<CodeInfo>,
) -> Result<Code, CliError> {
    if let Some(code) = codes.iter().find(|code| is_native(code)) {
        return Ok(Code::Stored(code.clone()));
    }
    if args.wasm.is_none()
        && let Some(code) = preferred(&codes)
    {
        return Ok(Code::Stored(code));
    }
    choose(codes, args.wasm.as_deref())
}

/// Lists the chain's codes, except for the ballot box's and the proxy's.
async fn possible_codes(client: &Client) -> Result<Vec<(CodeInfo, Access)>, CliError> {
    let ballot_box = StandardBox::new(folkmoot_embedded::BALLOT_BOX_WASM);
    let mut codes = client.codes_with_access().await?;
    let proxy = folkmoot_embedded::proxy_code().checksum;
    codes.retain(|(code, _)| !ballot_box.is_code(code) && code.checksum.0 != proxy);
    Ok(codes)
}

/// Picks the code for a new group among a real chain's codes.
pub fn choose(codes: Vec<CodeInfo>, file: Option<&Path>) -> Result<Code, CliError> {
    let wasm = match (file, codes.as_slice()) {
        (Some(path), _) => wasm(path)?,
        // On a network of one's own, this may be an earlier release of the contract.
        (None, [only]) if is_released(only) => return Ok(Code::Stored(only.clone())),
        (None, _) => folkmoot_embedded::GROUP_WASM.to_vec(),
    };
    let checksum = checksum_of(&wasm);
    let found = codes.into_iter().find(|code| code.checksum == checksum);
    Ok(found.map_or(Code::Missing { wasm, checksum }, Code::Stored))
}

async fn by_id(client: &Client, id: u64) -> Result<CodeInfo, CliError> {
    let found = client.code_info(id).await?;
    found.ok_or_else(|| {
        let chain = client.chain_id();
        CliError::refused(format!("there is no code {id} on chain {chain}"))
    })
}

/// Has the node simulate the upload, which shows whether it accepts the wasm.
pub async fn simulate_upload(dry_run: &Session, wasm: &[u8]) -> Result<(), CliError> {
    let upload = store_code(&dry_run.address, gzipped(wasm)?);
    dry_run.send(vec![upload]).await.map(drop)
}

/// Uploads the code if it is missing.
pub async fn ensure_stored(session: &Session, code: Code) -> Result<CodeInfo, CliError> {
    let (wasm, checksum) = match code {
        Code::Stored(code) => return Ok(code),
        Code::Missing { wasm, checksum } => (wasm, checksum),
    };
    let packed = gzipped(&wasm)?;
    let sent = session
        .send(vec![store_code(&session.address, packed)])
        .await?;
    let id = attribute(sent.events(), "store_code", "code_id").and_then(|id| id.parse().ok());
    match (&sent, id) {
        (Sent::Included(_), Some(id)) => Ok(CodeInfo {
            id,
            creator: session.address.clone(),
            checksum,
        }),
        _ => Err(CliError::refused(format!(
            "code {checksum} was stored, but the chain did not report its ID"
        ))),
    }
}

fn wasm(path: &Path) -> Result<Vec<u8>, CliError> {
    const MAGIC: &[u8] = b"\0asm";
    let wasm = std::fs::read(path).map_err(CliError::file(path))?;
    if !wasm.starts_with(MAGIC) {
        return Err(CliError::Content {
            path: path.to_owned(),
            what: "wasm file",
            reason: "it does not start with the wasm header".to_owned(),
        });
    }
    Ok(wasm)
}
