//! Signs plain text, such as a sign-in challenge, with either kind of key.

use folkmoot_api::msg::WalletSignature;
use folkmoot_chain::keystore::EthereumSigner;
use folkmoot_chain::{LocalSigner, Signer};
use folkmoot_wallets::{sign_adr036, sign_eip191};

use crate::CliError;
use crate::args::SignerArgs;

pub enum TextSigner {
    /// With the chain's address prefix.
    Cosmos(LocalSigner, String),
    Ethereum(EthereumSigner),
}

impl TextSigner {
    pub fn load(args: &SignerArgs, prefix: &str) -> Result<Self, CliError> {
        Ok(if args.is_ethereum()? {
            Self::Ethereum(args.keys.load_ethereum(&args.key()?.name)?)
        } else {
            Self::Cosmos(args.signer()?, prefix.to_owned())
        })
    }

    pub fn address(&self) -> Result<String, CliError> {
        Ok(match self {
            Self::Cosmos(key, prefix) => key.address(prefix)?,
            Self::Ethereum(key) => key.address(),
        })
    }

    pub async fn sign(&self, text: &str) -> Result<WalletSignature, CliError> {
        Ok(match self {
            Self::Cosmos(key, prefix) => sign_adr036(key, prefix, text).await?,
            Self::Ethereum(key) => sign_eip191(key, text)?,
        })
    }
}
