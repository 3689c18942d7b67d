//! Who people and programs are, and what they did.
//!
//! - `organizations`, `brand`, `api_keys`: tenants, what buyers see of them, and their API keys
//! - `accounts/`: users, staff and their roles, sessions, second factors and e-mailed links
//! - `openid/`: signing keys, clients and grants for OAuth tokens
//! - `given_access`: who made each key, webhook, app, invitation and promoter link, and ending them with that role
//! - `audit/`: the audit log
//! - `privacy`: erasing a buyer's data, on request or some months after their last show
//!
//! May call: `catalogue`, `customers`, `messages`, `selling`. Exceptions:
//!
//! - `privacy` → `finance`: an erasure also covers the buyers of lost sales.
//! - `privacy` → `operations`: it also covers the people of lost changes.
//! - `accounts` → `operations`: so does deleting an account.
//! - `given_access` → `integrations`: a webhook can be taken over, like a key.
//! - `audit` → `operations`: the log removes its own archive segments when they expire.

pub mod accounts;
pub mod api_keys;
pub mod audit;
pub mod brand;
pub mod given_access;
pub mod openid;
pub mod organizations;
pub mod privacy;
