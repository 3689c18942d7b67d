//! An OpenID provider for the programs of organizations: code flow with PKCE, refresh tokens, client credentials. What
//! RFC 9700 advises against does not exist here: no implicit flow, no passwords, no open redirects. Access tokens are
//! JWTs (RS256, RFC 9068) that anybody can check by `/.well-known/jwks.json`; here they also end with the session, the
//! membership or the client that they rest on, at once.
//! Deliberately not here: the rules of keys, clients and grants (`booking::issuer`); the web UI, which has a session.
//!
//! | file | what |
//! |---|---|
//! | `discovery` | what others read of it: endpoints, public keys |
//! | `ring` | signing keys: made by the leader, sealed, opened by each node |
//! | `access` `identity` | access tokens and ID tokens: made, checked |
//! | `clients` `signing_keys` `grants` | programs, for who registers them; keys, for who runs the cluster; for users |
//! | `authorize` `page` `targets` | asking the user; where users may be sent |
//! | `token` `credentials` | giving tokens; who the program is |
//! | `userinfo` `introspect` `revoke` `logout` | asking about a token, ending it, ending the session |
//! | `form` | parameters as these endpoints take them, and refusals as they give them |

pub(crate) mod access;
pub(crate) mod authorize;
pub(crate) mod clients;
pub(crate) mod credentials;
pub(crate) mod discovery;
mod form;
#[cfg(feature = "fuzz")]
pub mod fuzz;
pub(crate) mod grants;
pub(crate) mod identity;
pub(crate) mod introspect;
pub(crate) mod logout;
pub(crate) mod page;
pub(crate) mod revoke;
pub(crate) mod ring;
pub(crate) mod signing_keys;
pub(crate) mod targets;
pub(crate) mod token;
pub(crate) mod userinfo;

use crate::app::App;
use crate::programme::base;

/// Who issues: the first public address, without a slash at its end.
pub(crate) fn issuer(app: &App) -> &str {
    base(app)
}
