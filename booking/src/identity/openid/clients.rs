//! The OAuth clients that organizations have registered.

use std::sync::Arc;

use crate::command::change::Change;
use crate::command::rejection::{Conflict, Rejection, Resource, Violation};
use crate::command::{CreateClient, DeleteClient, UpdateClient, text};
use crate::identity::given_access::AccessId;
use crate::identity::openid::{Client, ClientDetails, grants};
use crate::ids::{ClientId, GrantId, OrganizationId, UserId};
use crate::limits;
use crate::state::{Context, State};
use crate::store::chunks::ChunkMap;
use crate::store::table::{Index, Table};

pub(crate) fn create(state: &mut State, cx: &mut Context, c: &CreateClient) -> Result<Arc<Client>, Rejection> {
    if state.organization(c.organization).is_none() {
        return Err(Rejection::NotFound(Resource::Organization));
    }
    if state.issuer.clients.contains(&c.id) {
        return Err(Conflict::ClientIdTaken.into());
    }
    if state.clients_of(c.organization).count() >= limits::CLIENTS_MAX {
        return Err(text::too_many("clients", limits::CLIENTS_MAX));
    }
    let client = Client {
        id: c.id,
        organization: c.organization,
        secret: c.secret,
        details: validate(&c.details)?,
        created_at_ms: cx.now_ms,
        version: cx.at.index,
        maker: state.maker_of_new(AccessId::App(c.id), c.organization, cx.actor)?,
    };
    Ok(store(state, cx, client))
}

pub(crate) fn update(state: &mut State, cx: &mut Context, c: &UpdateClient) -> Result<Arc<Client>, Rejection> {
    let before = state.issuer.clients.get(&c.id).filter(|client| client.organization == c.organization);
    let before = before.ok_or(Rejection::NotFound(Resource::Client))?;
    if before.version != c.expected {
        return Err(Rejection::VersionConflict { version: before.version });
    }
    let details = validate(&c.details)?;
    // Whoever gives the client a further scope answers for the client from then on.
    let gains_scope = details.scopes.iter().any(|scope| !before.details.scopes.contains(scope));
    let maker =
        if gains_scope { state.maker_of_new(AccessId::App(c.id), c.organization, cx.actor)? } else { before.maker };
    let after = Client { details, maker, version: cx.at.index, ..(**before).clone() };
    Ok(store(state, cx, after))
}

fn store(state: &mut State, cx: &mut Context, client: Client) -> Arc<Client> {
    let client = Arc::new(client);
    state.issuer.clients.insert(&mut cx.journal, client.id, Arc::clone(&client));
    cx.changes.push(Change::ClientChanged(client.id));
    client
}

pub(crate) fn set_maker(state: &mut State, cx: &mut Context, id: ClientId, maker: UserId) {
    state.issuer.clients.update(&mut cx.journal, id, |client| *client.maker = Some(maker));
}

/// Deletes a client and all its grants.
pub(crate) fn delete(state: &mut State, cx: &mut Context, c: &DeleteClient) -> Result<(), Rejection> {
    state
        .issuer
        .clients
        .get(&c.id)
        .filter(|k| k.organization == c.organization)
        .ok_or(Rejection::NotFound(Resource::Client))?;
    let grants: Vec<GrantId> = state.grants_of_client(c.id).map(|grant| grant.id).collect();
    for id in grants {
        grants::remove(state, cx, id);
    }
    state.issuer.clients.remove(&mut cx.journal, c.id);
    cx.changes.push(Change::ClientChanged(c.id));
    Ok(())
}

fn validate(details: &ClientDetails) -> Result<ClientDetails, Rejection> {
    text::name("name", &details.name)?;
    for (field, uris) in [("redirect_uris", &details.redirect_uris), ("logout_uris", &details.logout_uris)] {
        if uris.len() > limits::CLIENT_URIS_MAX {
            return Err(Violation::TooManyItems { member: field.into(), max: limits::CLIENT_URIS_MAX }.into());
        }
        for uri in uris {
            text::at_most(field, uri, limits::CLIENT_URI_CHARS_MAX)?;
            if !is_safe_redirect_uri(uri) {
                return Err(Violation::UnsafeUri { member: field.into(), uri: uri.clone() }.into());
            }
        }
    }
    let mut details = ClientDetails { name: details.name.trim().into(), ..details.clone() };
    details.scopes.sort_unstable();
    details.scopes.dedup();
    Ok(details)
}

/// Whether a URI is safe to redirect to with an authorization code: RFC 9700 section 4.1, RFC 8252 section 7.
pub fn is_safe_redirect_uri(uri: &str) -> bool {
    let plain = uri.chars().all(|c| c.is_ascii_graphic() && !matches!(c, '#' | '"' | '<' | '>' | '\\' | '*'));
    let Some((scheme, rest)) = uri.split_once(':').filter(|_| plain) else { return false };
    let authority = rest.strip_prefix("//").map(|rest| rest.split(['/', '?']).next().unwrap_or_default());
    let host = authority.filter(|authority| !authority.contains('@')).map(|authority| {
        let is_v6 = authority.starts_with('[');
        let end = if is_v6 {
            authority.find(']').map_or(0, |at| at + 1)
        } else {
            authority.find(':').unwrap_or(authority.len())
        };
        authority.get(..end).unwrap_or_default()
    });
    match scheme {
        "https" => host.is_some_and(|host| !host.is_empty()),
        "http" => host.is_some_and(|host| matches!(host, "127.0.0.1" | "[::1]" | "localhost")),
        _ => scheme.contains('.') && scheme.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '+')),
    }
}

pub(crate) type Clients = Table<Client, ClientIndex>;

#[derive(Debug, Clone, Default, PartialEq)]
pub(crate) struct ClientIndex {
    by_organization: ChunkMap<(OrganizationId, ClientId), ()>,
}

impl Index<Client> for ClientIndex {
    type Entry = (OrganizationId, ClientId);

    fn entry(id: ClientId, client: &Arc<Client>) -> Self::Entry {
        (client.organization, id)
    }

    fn set(&mut self, entry: &Self::Entry, is_present: bool) {
        self.by_organization.set(*entry, (), is_present);
    }
}

impl State {
    /// Whether any organization has registered a client.
    pub fn has_clients(&self) -> bool {
        !self.issuer.clients.is_empty()
    }

    pub fn client(&self, id: ClientId) -> Option<&Arc<Client>> {
        self.issuer.clients.get(&id)
    }

    /// The clients of an organization, ordered by id.
    pub fn clients_of(&self, organization: OrganizationId) -> impl DoubleEndedIterator<Item = &Arc<Client>> {
        let range = (organization, ClientId(0))..=(organization, ClientId(u128::MAX));
        self.issuer.clients.index().by_organization.range(range).filter_map(|((_, id), ())| self.issuer.clients.get(id))
    }
}
