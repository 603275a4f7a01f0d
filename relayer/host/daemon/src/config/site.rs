//! The settings for the web app.

use std::collections::BTreeSet;

use folkmoot_home::{ConfigError, invalid};
use folkmoot_mail::{Mail, MailError};
use folkmoot_services::founding::links::{ANYBODY, PARTNERS};
use folkmoot_words::{Denomination, DenominationError};

use super::unchecked::UncheckedConfig;
use super::values::check_address;

/// The settings of a relayer's web app.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Site {
    /// How amounts are displayed.
    pub denominations: Vec<Denomination>,
    /// The contract code for new groups. The carrier serves every group that it has created.
    pub code_id: Option<u64>,
    /// The wallets that may create groups, or [`ANYBODY`].
    pub founders: Vec<String>,
    /// Groups that are hidden and not served, even though the carrier created them.
    pub dropped: BTreeSet<String>,
    /// The mail server and sender address, if email is enabled.
    pub mail: Option<Mail>,
    /// How many daily backups to keep.
    pub daily_backups: usize,
}

impl Site {
    /// Returns `None` if the web app is disabled.
    pub(super) fn of(config: &UncheckedConfig) -> Result<Option<Self>, ConfigError> {
        let has_pages = config.pages || config.commons.is_some();
        let denominations = config
            .denominations
            .iter()
            .flatten()
            .enumerate()
            .map(|(nth, text)| {
                text.parse().map_err(|expected: DenominationError| {
                    invalid(format!("denominations[{nth}]"), text, expected.to_string())
                })
            });
        let founders =
            config.founders.iter().enumerate().map(
                |(nth, text)| match folkmoot_wallets::wallet_of(text) {
                    Err(_) if text != ANYBODY && text != PARTNERS => Err(invalid(
                        format!("founders[{nth}]"),
                        text,
                        format!("a wallet, or {ANYBODY} or {PARTNERS}"),
                    )),
                    _ => Ok(text.to_ascii_lowercase()),
                },
            );
        for (key, is_missing) in [
            ("code_id", config.code_id.is_none()),
            ("carrier", config.carrier.is_none()),
        ] {
            if is_missing && !config.founders.is_empty() {
                return Err(invalid(
                    key,
                    "missing",
                    "a value, because founders is set: the carrier creates groups from that code",
                ));
            }
        }
        if let Some(url) = config
            .public_url
            .as_ref()
            .filter(|url| has_pages && url.trim_end_matches('/').matches('/').count() > 2)
        {
            return Err(invalid(
                "public_url",
                url,
                "a host without a path when the web app is on",
            ));
        }
        let from = config.mail_from.as_deref().unwrap_or("missing");
        let mail = config.mail_server.as_ref().map(|url| {
            Mail::new(url, from).map_err(|expected| match expected {
                // The URL contains a password, so don't echo it.
                MailError::Server => invalid("mail_server", "unreadable", expected.to_string()),
                MailError::Sender => invalid("mail_from", from, expected.to_string()),
            })
        });
        let site = Self {
            denominations: denominations.collect::<Result<_, _>>()?,
            code_id: config.code_id,
            founders: founders.collect::<Result<_, _>>()?,
            dropped: dropped(config)?,
            mail: mail.transpose()?,
            daily_backups: config.daily_backups,
        };
        Ok(has_pages.then_some(site))
    }
}

fn dropped(config: &UncheckedConfig) -> Result<BTreeSet<String>, ConfigError> {
    let checked = |(nth, address): (usize, &String)| {
        let key = format!("dropped_groups[{nth}]");
        check_address(&key, address, &config.prefix)?;
        if config.groups.iter().any(|group| group.address == *address) {
            Err(invalid(
                key,
                address,
                "a group that is not also listed in groups",
            ))
        } else {
            Ok(address.to_ascii_lowercase())
        }
    };
    config
        .dropped_groups
        .iter()
        .enumerate()
        .map(checked)
        .collect()
}
