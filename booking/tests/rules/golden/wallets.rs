//! Golden samples of the commands and records for wallets and their passes.

use booking::command::{ChangePass, ChangeWallet, PassChange, WalletChange};
use booking::finance::merchants::Sealed;
use booking::ids::TicketId;
use booking::selling::wallets::{Pass, PassId, Platform, Serial, Wallet, WalletId};
use booking::{Command, Record, RecordKey};

use super::{ORG, SHOW};

const WALLET: WalletId = WalletId { organization: ORG, platform: Platform::Google };
const PASS: PassId =
    PassId { serial: Serial { ticket: TicketId(1), generation: 2 }, platform: Platform::Apple, device: 3 };

pub(super) fn wallet_commands() -> Vec<Command> {
    let wallet_changes = [
        WalletChange::Save { credentials: Sealed([1].into()), expires_at_ms: Some(2) },
        WalletChange::Reseal { old: Sealed([1].into()), new: Sealed([2].into()) },
        WalletChange::Remove,
    ];
    let pass_changes = [
        PassChange::Add { push_token: "t".into() },
        PassChange::Remove,
        PassChange::Notified(4),
        PassChange::Failed("f".into()),
    ];
    let wallet_changes = wallet_changes.map(|change| Command::ChangeWallet(ChangeWallet { id: WALLET, change }.into()));
    let pass_changes = pass_changes.map(|change| Command::ChangePass(ChangePass { id: PASS, change }.into()));
    wallet_changes.into_iter().chain(pass_changes).collect()
}

pub(super) fn wallet_records() -> [(RecordKey, Record); 2] {
    let credentials = Sealed([1].into());
    let wallet =
        Wallet { credentials, expires_at_ms: Some(2), saved_at_ms: 3, version: 4, last_error: Some("t".into()) };
    [(RecordKey::Wallet(WALLET), Record::Wallet(wallet.into())), (RecordKey::Pass(PASS), Record::Pass(pass().into()))]
}

pub(super) fn pass() -> Pass {
    Pass {
        organization: ORG,
        showtime: SHOW,
        push_token: "p".into(),
        pushed_hash: Some(1),
        pushed_at_ms: 2,
        kept_until_ms: 3,
        shown_until_ms: booking::Added(None),
    }
}
