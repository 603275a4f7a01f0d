//! Reads the names and decimals that a chain publishes for its coins, for the web app and the command line.

use cosmos_sdk_proto::cosmos::bank::v1beta1::{
    Metadata, QueryDenomsMetadataRequest, QueryDenomsMetadataResponse,
};
use cosmos_sdk_proto::cosmos::base::query::v1beta1::PageRequest;
use folkmoot_chain::{ChainError, Client};
use folkmoot_words::{Denomination, Words};

const PATH: &str = "/cosmos.bank.v1beta1.Query/DenomsMetadata";
const PAGE_SIZE: u64 = 1_000;
const MAX_PAGES: usize = 10;
const MAX_NAME_LENGTH: usize = 20;
/// Anybody can create a token with this prefix, and call it USDC.
const FACTORY: &str = "factory/";
/// The first page key after all those tokens, of which a chain can have thousands.
const AFTER_FACTORY: &str = "factory0";

/// Returns `configured`, followed by the chain's names for other coins.
///
/// # Errors
/// The node failed.
pub async fn read(
    client: &Client,
    configured: &[Denomination],
) -> Result<Vec<Denomination>, ChainError> {
    let mut coins = Vec::new();
    let mut key = Vec::new();
    for _ in 0..MAX_PAGES {
        let request = QueryDenomsMetadataRequest {
            pagination: Some(PageRequest {
                key,
                limit: PAGE_SIZE,
                ..PageRequest::default()
            }),
        };
        let page: QueryDenomsMetadataResponse = match client.query(PATH, &request).await {
            // Not every node answers this query.
            Err(ChainError::Refused { .. }) => break,
            page => page?,
        };
        coins.extend(page.metadatas);
        key = page.pagination.unwrap_or_default().next_key;
        if key.is_empty() {
            break;
        }
        if key.starts_with(FACTORY.as_bytes()) {
            key = AFTER_FACTORY.into();
        }
    }
    Ok(merge(configured, &coins))
}

/// Adds the chain's names to `configured`. It leaves out a name that could mean two coins.
pub fn merge(configured: &[Denomination], coins: &[Metadata]) -> Vec<Denomination> {
    let known = Words {
        denominations: configured.into(),
        ..Words::default()
    };
    let named: Vec<_> = coins.iter().filter_map(NamedCoin::of).collect();
    let is_unambiguous = |coin: &&NamedCoin<'_>| {
        let namesakes = named
            .iter()
            .filter(|other| other.name.eq_ignore_ascii_case(&coin.name));
        namesakes.count() == 1
            && coins.iter().all(|other| other.base != coin.name)
            && known.denom_called(&coin.name).is_none()
            && known.denomination(coin.denom) == coin.denom
    };
    let added = named.iter().filter(is_unambiguous).filter_map(|coin| {
        let setting = format!("{}:{}:{}", coin.denom, coin.decimals, coin.name);
        setting.parse().ok()
    });
    configured.iter().cloned().chain(added).collect()
}

struct NamedCoin<'a> {
    denom: &'a str,
    name: String,
    decimals: u32,
}

impl<'a> NamedCoin<'a> {
    /// Returns `None` unless the chain itself has chosen the name.
    fn of(coin: &'a Metadata) -> Option<Self> {
        let mut units = coin.denom_units.iter();
        let decimals = units.find(|unit| unit.denom == coin.display)?.exponent;
        let name = match coin.symbol.as_str() {
            "" => coin.display.to_uppercase(),
            symbol => symbol.to_owned(),
        };
        // IBC makes up an entry without decimals for each token that arrives, from a name that its sender chose.
        let is_made_up = coin.base.starts_with("ibc/") && decimals == 0;
        let is_plain = name.len() <= MAX_NAME_LENGTH
            && name.starts_with(|letter: char| letter.is_ascii_alphabetic())
            && name
                .chars()
                .all(|letter| letter.is_ascii_alphanumeric() || ".-".contains(letter));
        let is_new = !name.eq_ignore_ascii_case(&coin.base);
        (is_plain && is_new && !is_made_up && !coin.base.starts_with(FACTORY)).then_some(Self {
            denom: &coin.base,
            name,
            decimals,
        })
    }
}
