//! Items of the chain, wallet and wording crates.

functions! { folkmoot_chain: http(_), coin(_, _), send(_, _, _), gzipped(_), store_code(_, _), is_denom(_), folded(_), attribute(_, _, _) }
names! { folkmoot_chain: BlockReader, fate, BlockFeed, known, Page, execute, instantiate, instantiate2, migrate, Node, GasPriceError,
COSMOS_PATH, Signer, read_text, TxHashError, Checksum, Foresight, Announce }
fields! { folkmoot_chain::Account: number, sequence }
fields! { folkmoot_chain::BlockView: height, time, hash, parent, txs, events }
functions! { folkmoot_chain::ChainError: is_retry(_), is_block_gone(_), refusal(_) }
variants! { folkmoot_chain::ChainError: Transport { node, reason }, TurnedAway { node, is_limit, reason }, NoNode { count, reason },
Address { url, reason }, Rpc { node, code, message, data }, Refused { path, refusal }, Decode { what, reason }, Encode { what, reason },
OtherChain { node, expected, found }, Pruned { node, height, reason } }
functions! { folkmoot_chain::Client: connect(_), for_writing(_), chain_id(_), node_url(_), node_host(_), passed_over(_), requests(_),
set_back_to(_, _), heights_with(_, _, _, _), raw(_, _, _), contract_info(_, _), code_info(_, _), codes(_), contracts_by_code(_, _),
contracts_by_creator(_, _), balance(_, _, _), fee_allowance(_, _, _), balances(_, _), minimum_gas_price(_, _) }
fields! { folkmoot_chain::CodeInfo: id, creator, checksum }
fields! { folkmoot_chain::ContractInfo: address, code_id, creator, admin, label, created }
fields! { folkmoot_chain::Draft: messages, memo, timeout_height, gas_limit, fee, granter, chain_id, account }
functions! { folkmoot_chain::Draft: by_amino(_, _, _), unsigned(_, _), sign(_, _) }
fields! { folkmoot_chain::Event: kind, attributes }
functions! { folkmoot_chain::Event: attribute(_, _) }
variants! { folkmoot_chain::Fate: Included(_), Pending, Lost }
variants! { folkmoot_chain::Gas: Simulate, Fixed(_) }
functions! { folkmoot_chain::GasPrice: of_atomics(_, _), of_fee(_, _, _), denom(_), fee(_, _), percent(_, _), is_above(_, _) }
fields! { folkmoot_chain::Included: hash, height, gas_used, payer, events, data }
functions! { folkmoot_chain::Included: attribute(_, _, _), responses(_) }
fields! { folkmoot_chain::Job: messages, gas, memo, announce, foresight }
functions! { folkmoot_chain::Job: of(_), unless(_, _), announced_to(_, _) }
functions! { folkmoot_chain::LocalSigner: from_mnemonic(_), from_mnemonic_at(_, _), from_hex(_), from_key(_) }
functions! { folkmoot_chain::Market: new(_, _), price(_) }
fields! { folkmoot_chain::Pace: poll, most }
functions! { folkmoot_chain::Prices: between(_, _, _), current(_), hear(_, _) }
fields! { folkmoot_chain::Refusal: code, codespace, log }
functions! { folkmoot_chain::Refusal: is_sdk(_, _), expected_sequence(_), message(_) }
fields! { folkmoot_chain::Signed: bytes, hash }
variants! { folkmoot_chain::SignerError: Mnemonic(_), Path { path, reason }, Hex, Prefix { prefix, reason }, Refused(_) }
fields! { folkmoot_chain::Simulation: gas, events }
fields! { folkmoot_chain::Status: chain_id, height, hash, time, catching_up, is_embedded }
fields! { folkmoot_chain::Ticket: hash, from_height, timeout_height, place, fee, payer }
fields! { folkmoot_chain::TooDear: price, most }
functions! { folkmoot_chain::TxHash: of(_), as_bytes(_) }
fields! { folkmoot_chain::TxResult: hash, height, code, codespace, log, gas_wanted, gas_used, events, data }
functions! { folkmoot_chain::Wake: subscribe(_, _), by_hand() }
functions! { folkmoot_chain::WriteError: is_retry(_), is_too_large(_), refusal(_) }
variants! { folkmoot_chain::WriteError: Simulated(_), Foreseen(_), Refused { hash, refusal }, Failed { hash, height, refusal },
TooMuchGas { gas, max }, TooDear(_), Unfunded { address, denom, reason }, TimedOut { hash, timeout_height },
Contended { address, attempts }, Unknown { hash, timeout_height, seconds }, Unannounced(_), Chain(_), Signer(_), Stopped }
functions! { folkmoot_chain::Writer: address(_), write(_, _) }
fields! { folkmoot_chain::WriterConfig: prefix, gas_price, prices, max_gas, joined_gas, fee_granter, gas_percent, timeout_blocks, blocks,
poll, patience, attempts }
functions! { folkmoot_chain::WriterConfig: new(_, _) }
names! { folkmoot_chain::clock: Clock, SystemClock }
functions! { folkmoot_chain::clock::Backoff: new(_, _), step(_), reset(_) }
functions! { folkmoot_chain::clock::ManualClock: at(_), eager(_), advance(_, _), set(_, _), elapsed(_) }
functions! { folkmoot_chain::keystore: passphrase_of_environment(), passphrase_of_file(_) }
names! { folkmoot_chain::keystore: ETHEREUM_PATH, WORK_FACTOR, PASSPHRASE_VARIABLE }
functions! { folkmoot_chain::keystore::EthereumSigner: from_mnemonic(_), from_hex(_), from_key(_), address(_), sign_digest(_, _) }
fields! { folkmoot_chain::keystore::KeyInfo: name, kind, public_key }
variants! { folkmoot_chain::keystore::KeyKind: Cosmos, Ethereum }
functions! { folkmoot_chain::keystore::KeyName: as_str(_), is(_, _) }
variants! { folkmoot_chain::keystore::KeySource: Mnemonic(_), MnemonicAt(_, _), Hex(_) }
functions! { folkmoot_chain::keystore::Keystore: load_accounts(_, _, _), open(_, _), with_work_factor(_, _), create(_, _, _),
import(_, _, _, _), rename(_, _, _), remove(_, _), list(_), info(_, _), export(_, _), load(_, _), load_ethereum(_, _) }
variants! { folkmoot_chain::keystore::KeystoreError: Name(_), Alike { name, other }, Taken(_), Unknown { name, folder },
Kind { name, expected, found }, NoAccounts { name, number }, Passphrase(_), NoPassphrase(_), Damaged { path, reason }, Seal(_),
Secret(_), Io { path, source } }
functions! { folkmoot_embedded: group_code(), innermost(_) }
fields! { folkmoot_founding::Batch: messages, seats }
fields! { folkmoot_founding::Founding: group, founder, code, salt, deposit }
functions! { folkmoot_founding::Founding: in_words(_, _), address(_), batches(_, _), check_begun(_, _, _) }
variants! { folkmoot_founding::FoundingError: Refused(_), Chain(_) }
functions! { folkmoot_localnet: spawn(_), dev_accounts(_, _, _) }
names! { folkmoot_localnet: Code }
variants! { folkmoot_localnet::BlockMode: PerTransaction, Interval(_) }
functions! { folkmoot_localnet::Caller: answer(_, _) }
variants! { folkmoot_localnet::Clock: Wall, Manual { start, step_millis } }
fields! { folkmoot_localnet::Config: port, chain_id, prefix, denom, accounts, balance, block, clock, codes, state, seed, extra_balances,
min_gas_price, query_gas }
fields! { folkmoot_localnet::DevAccount: address, mnemonic, path }
variants! { folkmoot_localnet::Error: Listen { port, source }, Accounts(_), Start(_), Shutdown(_) }
functions! { folkmoot_localnet::Handle: rpc_url(_), ws_url(_), caller(_), chain_id(_), prefix(_), denom(_), accounts(_), codes(_),
shutdown(_) }
fields! { folkmoot_localnet::NativeCode: name, version, checksum, contract }
variants! { folkmoot_localnet::WalletError: Mnemonic { seed, reason }, Key { path, reason } }
functions! { folkmoot_presets: round(_, _), decide_by(_, _), deciding(_) }
names! { folkmoot_presets: Blueprint, BUDGET }
fields! { folkmoot_presets::Adjustment: rule, quorum, period }
functions! { folkmoot_presets::Adjustment: apply(_, _) }
fields! { folkmoot_presets::House: address, response_time }
functions! { folkmoot_presets::Preset: all(), name(_), for_whom(_), charter(_, _) }
variants! { folkmoot_presets::Preset: Made(_), Plain(_) }
fields! { folkmoot_presets::Setting: max_lead_time, relay_buffer, budget_above, house }
functions! { folkmoot_presets::Setting: week(_), fortnight(_), period(_, _), plain(_, _), budget(_, _), house_may_stop(_),
house_must_agree(_), foundations(_, _), membership(_, _) }
fields! { folkmoot_presets::UnknownPreset: word }
functions! { folkmoot_wallets: passkey(_), wallet_of(_), check_signature(_, _, _), signs_typed_data(_), collect(_, _, _, _), passkeys_of(_),
sign_eip712(_, _), sign_eip191(_, _), sign_adr036(_, _, _) }
names! { folkmoot_wallets: AccountError }
functions! { folkmoot_wallets::Account: of(_), signer(_) }
variants! { folkmoot_wallets::Account: Cosmos(_, _), Ethereum(_), Passkey(_) }
variants! { folkmoot_wallets::CollectError: Wallet(_), Bytes { part }, Missing { part }, OtherKey { kind }, Der { bytes },
OtherChallenge { found, expected }, Proof(_) }
fields! { folkmoot_wallets::SignIn: wallet, origin, chain_id, nonce, issued, expires }
variants! { folkmoot_wallets::SignatureError: Wallet { wallet, why }, Proof { wallet, why } }
functions! { folkmoot_words: changes(_, _), read_csv(_) }
names! { folkmoot_words: Argument, Names, Denomination, DenominationError, csv }
variants! { folkmoot_words::Change: Within(_), Removed(_), Added(_) }
functions! { folkmoot_words::Language: code(_), among(_) }
variants! { folkmoot_words::Language: English, Spanish }
fields! { folkmoot_words::Seated: all, groups }
fields! { folkmoot_words::Section: title, lines }
fields! { folkmoot_words::Test: name, is_met, detail }
fields! { folkmoot_words::Words: language, zone, denominations, names, group, isolates }
functions! { folkmoot_words::Words: action(_, _), new_seat(_, _), holder(_, _), document(_, _), answer(_, _), choice(_, _, _),
cast(_, _, _), upstream_ballot(_, _), knows(_, _), term(_, _, _), charter_changes(_, _, _), action_in_full(_, _), role(_, _),
translation(_, _, _), refer(_, _), explain(_, _, _), procedure(_, _, _, _), percent(_, _, _), weight(_, _), time(_, _),
distance(_, _, _), instant(_, _), month(_, _), read_date(_, _), read_end_of_day(_, _), within(_, _), foreign(_, _), aside(_, _),
seat(_, _), address(_, _), quoted(_, _), decimals(_, _), denomination(_, _), denom_called(_, _), coin(_, _), coins(_, _),
read_coin(_, _, _), tests(_, _, _, _), missing_yes(_, _, _, _), reason(_, _), translated_reason(_, _), rule(_, _) }
