//! Authentication: identifies the caller from the request headers as an API key, an OAuth client, a signed-in user, the
//! bearer of a token or a seat right's code, or anonymous. Permissions are looked up in this node's state on every
//! request, so a removed member or an ended session loses access at once.

use std::sync::Arc;

use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, header};
use booking::State;
use booking::command::Actor;
use booking::identity::accounts::{OPERATOR_SCOPES, Role, User};
use booking::identity::api_keys::{ApiKey, Scope};
use booking::identity::openid::Permission;
use booking::ids::{ClientId, EntryId, GrantId, HoldId, OrganizationId, RightId, SessionId, TicketId};
use booking::limits::TRANSFERS_PER_TICKET_MAX;
use booking::selling::orders::{Order, Ticket};
use booking::selling::packages::renewal::SeatRight;

use crate::app::App;
use crate::http::cookies;
use crate::http::problem::{Kind, Problem};
use crate::http::request_context::RequestContext;
use crate::http::tokens::right_code::RightCode;
use crate::http::tokens::{HoldToken, TicketToken, secret_hash};

/// The maximum number of hold tokens in a request, which equals the number of holds that one order can combine.
const TOKENS_MAX: usize = booking::limits::HOLDS_PER_ORDER_MAX;
const HOLD_TOKEN: HeaderName = HeaderName::from_static("x-hold-token");

#[derive(Debug, Clone, Default)]
pub(crate) struct Caller {
    staff: Option<Staff>,
    /// The scopes that the route table requires. Set once the caller is known to have one of them.
    route_scopes: &'static [Scope],
    signed_in: Option<SignedIn>,
    /// A device that has followed a sign-in link. Its user stands for the address, and has no account.
    known_device: Option<SignedIn>,
    /// Whether the signed-in user is an operator of the cluster, regardless of any organization.
    is_operator: bool,
    /// Whether the caller presented an OAuth access token.
    is_oauth_client: bool,
    /// The user on whose behalf an OAuth client acts.
    delegating_user: Option<Arc<User>>,
    /// Whether the caller is an operator who must set up a second factor before doing anything else.
    lacks_factor: bool,
    hold_tokens: Vec<HoldToken>,
    /// Tokens of transferred tickets.
    ticket_tokens: Vec<TicketToken>,
    /// The waitlist entry whose token was presented, and whether that is the token sent by e-mail.
    waitlist_entry: Option<(EntryId, bool)>,
    /// The seat right whose code was presented.
    seat_right: Option<RightId>,
}

/// The organization that the caller acts for, and the caller's scopes in it.
#[derive(Debug, Clone)]
pub(crate) struct Staff {
    pub(crate) organization: OrganizationId,
    pub(crate) scopes: Vec<Scope>,
    actor: Actor,
}

impl Staff {
    /// Fails with 404 for staff of another organization, so that they cannot tell whether the resource exists.
    pub(crate) fn must_work_for(&self, organization: OrganizationId) -> Result<(), Problem> {
        if self.organization == organization { Ok(()) } else { Err(Kind::NotFound.problem()) }
    }
}

/// A signed-in user and their session.
#[derive(Debug, Clone)]
pub(crate) struct SignedIn {
    pub(crate) user: Arc<User>,
    pub(crate) session: SessionId,
}

/// What an access token with a valid signature claims.
pub(crate) struct AccessToken {
    pub(crate) client: ClientId,
    /// The user's grant to the client; `None` if the client acts for itself.
    pub(crate) grant: Option<GrantId>,
    pub(crate) permissions: Vec<Permission>,
}

impl Caller {
    /// Returns the caller that the dispatcher has already authorised for the route, or else identifies the caller from
    /// the headers.
    pub(crate) async fn identify(app: &App, parts: &mut Parts) -> Result<Self, Problem> {
        if let Some(authorized) = parts.extensions.remove::<Self>() {
            return Ok(authorized);
        }
        let caller = Self::from_headers(app, &parts.headers).await?;
        if let Some(context) = RequestContext::from_parts(parts) {
            context.record_caller(app, &caller)?;
        }
        Ok(caller)
    }

    /// Reads `Authorization`, `X-Hold-Token` and, if there is no API key or access token, the session cookie. An
    /// invalid token is an error on every route, but an ended session just leaves the caller anonymous.
    async fn from_headers(app: &App, headers: &HeaderMap) -> Result<Self, Problem> {
        let mut caller = Self::default();
        if let Some(value) = headers.get(header::AUTHORIZATION) {
            let text = value.to_str().unwrap_or_default();
            let bearer = text.get(..7).filter(|scheme| scheme.eq_ignore_ascii_case("bearer ")).map(|_| text);
            let token = bearer.and_then(|t| t.get(7..)).map_or_default(str::trim);
            if token.starts_with("usk_") {
                let key = find_key(app, token).await?;
                caller.staff = Some(Staff {
                    organization: key.organization,
                    scopes: key.scopes.clone(),
                    actor: Actor::Key(key.id),
                });
            } else if token.starts_with("eyJ") {
                let access_token = (app.http.hooks.verify_access_token)(app, token)?;
                caller = Self::from_access_token(app, access_token).await?;
            } else if token.starts_with("utt_") {
                caller
                    .ticket_tokens
                    .push(app.tokens.parse_ticket_token(token).ok_or_else(|| Kind::TokenInvalid.problem())?);
            } else if let Some(code) = token.strip_prefix("urt_") {
                caller.seat_right = Some(find_right(app, code).await?);
            } else if token.starts_with("uwt_") {
                let verify = |state: &State| app.tokens.verify_entry(token, |id| *state.entry(id)?.link_generation);
                caller.waitlist_entry = Some(app.find(verify).await?.ok_or_else(|| Kind::TokenInvalid.problem())?);
            } else {
                caller
                    .hold_tokens
                    .push(app.tokens.parse_hold_token(token).ok_or_else(|| Kind::TokenInvalid.problem())?);
            }
        }
        if caller.staff.is_none()
            && !caller.is_oauth_client
            && let Some(session) = cookies::session_token(app, headers)
        {
            caller.load_session(app, session, headers).await?;
        }
        for value in headers.get_all(HOLD_TOKEN) {
            for token in value.to_str().unwrap_or_default().split(',').map(str::trim).filter(|t| !t.is_empty()) {
                let token = app.tokens.parse_hold_token(token).ok_or_else(|| Kind::TokenInvalid.problem())?;
                if caller.hold_tokens.len() >= TOKENS_MAX {
                    return Err(Problem::malformed("header", "X-Hold-Token", "too many tokens"));
                }
                caller.hold_tokens.push(token);
            }
        }
        Ok(caller)
    }

    /// Identifies the caller by the session cookie alone, ignoring all other headers.
    pub(crate) async fn from_session(app: &App, headers: &HeaderMap) -> Result<Self, Problem> {
        let mut caller = Self::default();
        if let Some(session) = cookies::session_token(app, headers) {
            caller.load_session(app, session, &HeaderMap::new()).await?;
        }
        Ok(caller)
    }

    /// The caller that an access token stands for. Its client, grant and session must still exist, and its scopes are
    /// limited to those that the client and the user have now.
    pub(crate) async fn from_access_token(app: &App, token: AccessToken) -> Result<Self, Problem> {
        let ended = || Kind::TokenInvalid.detail("the client, session or grant behind this token has ended");
        // The client or grant may have just been created through another node.
        let lookup = |state: &State| {
            let client = state.client(token.client)?.clone();
            let Some(id) = token.grant else { return Some((client, None)) };
            let grant = state.grant(id).filter(|grant| grant.client == client.id)?;
            let session = state.session(grant.session).filter(|session| session.ends_at_ms > app.now_ms())?;
            Some((client, Some(state.user(session.user)?.clone())))
        };
        let (client, user) = app.find(lookup).await?.ok_or_else(ended)?;
        let effective_scopes: Vec<Scope> = token
            .permissions
            .into_iter()
            .filter_map(|granted| if let Permission::Scope(scope) = granted { Some(scope) } else { None })
            .filter(|scope| client.details.scopes.contains(scope))
            .filter(|scope| {
                user.as_ref().is_none_or(|user| user.may(client.organization, *scope) && !lacks_factor(app, user))
            })
            .collect();
        let actor = user.as_ref().map_or(Actor::Client(client.id), |user| Actor::User(user.id));
        let staff = Staff { organization: client.organization, scopes: effective_scopes, actor };
        let staff = Some(staff).filter(|staff| !staff.scopes.is_empty());
        Ok(Self { staff, delegating_user: user, is_oauth_client: true, ..Self::default() })
    }

    async fn load_session(&mut self, app: &App, cookie: &str, headers: &HeaderMap) -> Result<(), Problem> {
        let Some(id) = app.tokens.verify_session(cookie) else { return Ok(()) };
        // The session may have just been started through another node.
        let lookup = |state: &State| {
            let session = state.session(id)?;
            let user = state.user(session.user).cloned().or_else(|| session.owner_of_address().map(Arc::new));
            Some((session.clone(), user?))
        };
        let Some((session, user)) = app.find(lookup).await? else { return Ok(()) };
        if session.ends_at_ms <= app.now_ms() {
            return Ok(());
        } else if session.email.is_some() {
            self.known_device = Some(SignedIn { user, session: id });
            return Ok(());
        }
        self.signed_in = Some(SignedIn { user: user.clone(), session: id });
        if lacks_factor(app, &user) {
            self.lacks_factor = true;
            return Ok(());
        }
        let requested = headers.get("x-organization").map(|value| value.to_str().unwrap_or_default().parse());
        let organization: Option<OrganizationId> = match requested {
            Some(Ok(id)) => Some(id),
            Some(Err(_)) => {
                return Err(Problem::malformed("header", "X-Organization", "expected an organization's id"));
            }
            // A member of exactly one organization does not need to name it.
            None => user.roles.first().filter(|_| user.roles.len() == 1).map(|(id, _)| *id),
        };
        self.is_operator = user.is_operator;
        self.staff = organization.and_then(|organization| {
            let mut scopes = user.role(organization)?.scopes().to_vec();
            if user.is_operator {
                scopes.extend(OPERATOR_SCOPES);
            }
            Some(Staff { organization, scopes, actor: Actor::User(user.id) })
        });
        Ok(())
    }

    /// The actor that commands and the audit log record for this caller.
    pub(crate) fn actor(&self) -> Actor {
        let user = self.signed_in.as_ref().map(|signed_in| &signed_in.user).or(self.delegating_user.as_ref());
        let user = user.map(|user| Actor::User(user.id));
        self.staff.as_ref().map(|staff| staff.actor).or(user).unwrap_or(Actor::Buyer)
    }

    pub(crate) fn signed_in(&self) -> Option<&SignedIn> {
        self.signed_in.as_ref()
    }

    /// Whoever has proved an e-mail address, by signing in to its account or by a link.
    pub(crate) fn proved(&self) -> Option<&SignedIn> {
        self.signed_in.as_ref().or(self.known_device.as_ref())
    }

    /// The user on whose behalf an OAuth client acts.
    pub(crate) fn delegating_user(&self) -> Option<&Arc<User>> {
        self.delegating_user.as_ref()
    }

    /// The organization that the caller acts for.
    pub(crate) fn organization(&self) -> Option<OrganizationId> {
        self.staff.as_ref().map(|staff| staff.organization)
    }

    /// Whether the caller's actions are audited, as those of staff, operators and OAuth clients are.
    pub(crate) fn is_audited(&self) -> bool {
        let is_audited_user = self.signed_in.as_ref().is_some_and(|signed_in| signed_in.user.is_audited());
        self.is_staff() || self.is_oauth_client || is_audited_user
    }

    /// Whether the caller acts for an organization or is an operator.
    pub(crate) fn is_staff(&self) -> bool {
        self.staff.is_some() || self.is_operator
    }

    /// Whether the request has no credentials, or only those of a known device.
    pub(crate) fn is_anonymous(&self) -> bool {
        let has_identity = self.staff.is_some() || self.signed_in.is_some() || self.is_oauth_client;
        let has_link = self.waitlist_entry.is_some() || self.seat_right.is_some();
        !has_identity && !has_link && self.hold_tokens.is_empty() && self.ticket_tokens.is_empty()
    }

    /// Fails unless the caller has one of these scopes, either in an organization or as an operator.
    pub(crate) fn must_have_scope(&self, scopes: &[Scope]) -> Result<(), Problem> {
        if self.is_operator && OPERATOR_SCOPES.iter().any(|scope| scopes.contains(scope)) {
            return Ok(());
        }
        self.staff_with_any(scopes).map(|_| ())
    }

    /// The role of the member who is signed in, or for whom an app acts.
    pub(crate) fn role(&self) -> Option<Role> {
        let user = self.signed_in.as_ref().map(|signed_in| &signed_in.user).or(self.delegating_user.as_ref());
        user?.role(self.organization()?)
    }

    /// Whether the caller may see and use the till of this clerk.
    pub(crate) fn may_use_till_of(&self, clerk: Actor) -> bool {
        self.role() != Some(Role::BoxOffice) || clerk == self.actor()
    }

    /// Checks that the caller has one of the scopes or limited roles that the route table requires.
    pub(crate) fn authorize(&mut self, scopes: &'static [Scope], limited_roles: &[Role]) -> Result<(), Problem> {
        let as_operator = scopes.contains(&Scope::Cluster) && self.must_have_scope(&[Scope::Cluster]).is_ok();
        match self.role().filter(|role| role.is_limited() && !as_operator) {
            Some(role) if !limited_roles.contains(&role) => {
                return Err(Kind::RoleRequired.detail("your role does not allow this: ask a manager or an owner"));
            }
            // An app has only the scopes that the member has granted it.
            Some(_) if !self.is_oauth_client => {}
            Some(_) | None => self.must_have_scope(scopes)?,
        }
        self.route_scopes = scopes;
        Ok(())
    }

    /// The staff member or API key that has the scope which the route table requires. Calling this from a route that
    /// requires no scope, or that lets in an operator without an organization, is a bug and fails with 500 instead of
    /// granting access.
    pub(crate) fn authorized(&self) -> Result<&Staff, Problem> {
        self.staff.as_ref().filter(|_| !self.route_scopes.is_empty()).ok_or_else(|| Kind::Internal.problem())
    }

    /// Checks a scope that only some requests to a route need. The route's own scope is in the route table.
    pub(crate) fn staff(&self, scope: Scope) -> Result<&Staff, Problem> {
        self.staff_with_any(std::slice::from_ref(&scope))
    }

    /// Like `staff`, for any one of several scopes. The error response names the first scope.
    pub(crate) fn staff_with_any(&self, scopes: &[Scope]) -> Result<&Staff, Problem> {
        match &self.staff {
            None if self.is_anonymous() => Err(Kind::TokenMissing.problem()),
            None if self.lacks_factor => Err(Kind::SecondFactorRequired.problem()),
            Some(staff) if staff.scopes.iter().any(|scope| scopes.contains(scope)) => Ok(staff),
            Some(_) | None => {
                let name = Scope::NAMES.iter().find(|(s, _)| scopes.first() == Some(s)).map_or("", |(_, name)| name);
                Err(Kind::RoleRequired.detail(format!("this needs the scope {name}")).with("scope", name))
            }
        }
    }

    /// Fails with 401 if the caller has no credentials at all.
    pub(crate) fn must_be_authenticated(&self) -> Result<(), Problem> {
        if self.is_anonymous() && self.known_device.is_none() { Err(Kind::TokenMissing.problem()) } else { Ok(()) }
    }

    /// The signed-in user; fails with 401 if there is none.
    pub(crate) fn must_be_signed_in(&self) -> Result<&SignedIn, Problem> {
        self.signed_in.as_ref().ok_or_else(|| Kind::TokenMissing.detail("sign in first"))
    }

    /// Like `must_be_signed_in`, but a known device will do.
    pub(crate) fn must_have_proved(&self) -> Result<&SignedIn, Problem> {
        self.known_device.as_ref().map_or_else(|| self.must_be_signed_in(), Ok)
    }

    /// The caller's organization, if the caller has one of these scopes in it.
    pub(crate) fn organization_with(&self, scopes: &[Scope]) -> Option<OrganizationId> {
        self.staff.as_ref().filter(|k| k.scopes.iter().any(|s| scopes.contains(s))).map(|k| k.organization)
    }

    /// The organization whose whole catalogue the caller may see, including the staff-only parts.
    pub(crate) fn catalogue_organization(&self) -> Option<OrganizationId> {
        self.organization_with(&[Scope::Read, Scope::Catalogue])
    }

    pub(crate) fn can_see_unpublished(&self, organization: OrganizationId) -> bool {
        self.catalogue_organization() == Some(organization)
    }

    /// Whether the caller may sell for the organization.
    pub(crate) fn can_sell(&self, organization: OrganizationId) -> bool {
        self.organization_with(&[Scope::Sell]) == Some(organization)
    }

    /// Whether the caller may read the organization's orders.
    pub(crate) fn can_read_orders(&self, organization: OrganizationId) -> bool {
        self.organization_with(&[Scope::Read, Scope::Sell]) == Some(organization)
    }

    /// Whether the caller presented this hold's token.
    pub(crate) fn has_hold_token(&self, app: &App, hold: HoldId) -> bool {
        app.tokens.has_hold_token(&self.hold_tokens, hold)
    }

    /// `None` unless the caller presented a token for this waitlist entry; otherwise whether that token is the one sent
    /// by e-mail.
    pub(crate) fn waitlist_access(&self, id: EntryId) -> Option<bool> {
        self.waitlist_entry.filter(|(entry, _)| *entry == id).map(|(_, mailed)| mailed)
    }

    pub(crate) const fn seat_right(&self) -> Option<RightId> {
        self.seat_right
    }

    /// Whether the caller is the order's buyer: has a token that opens it, or its account, or has proved its address.
    pub(crate) fn is_buyer_of(&self, app: &App, order: &Order) -> bool {
        let is_theirs = |user: &User| order.account == Some(user.id) || user.has_email(&order.buyer.email);
        self.proved().is_some_and(|proved| is_theirs(&proved.user)) || app.tokens.opens_order(&self.hold_tokens, order)
    }

    /// Whether the caller has the token of this transferred ticket and is still its holder.
    pub(crate) fn has_ticket(&self, app: &App, order: &Order, ticket: &Ticket) -> bool {
        ticket.holder.is_some() && self.has_ticket_token(app, order, ticket.id, ticket.generation)
    }

    /// A ticket keeps its generation in an exchange, so the token of the old ticket opens the new one.
    fn has_ticket_token(&self, app: &App, order: &Order, id: TicketId, generation: u16) -> bool {
        !self.ticket_tokens.is_empty()
            && order
                .with_predecessors(id)
                .any(|one| app.tokens.has_ticket_token(&self.ticket_tokens, one.id, generation))
    }

    /// The ticket generation that the caller's token was issued for, even if the ticket has been transferred again
    /// since. `None` if the caller has no token for this ticket.
    pub(crate) fn ticket_generation(&self, app: &App, order: &Order, id: TicketId) -> Option<u16> {
        (1..=TRANSFERS_PER_TICKET_MAX).rev().find(|generation| self.has_ticket_token(app, order, id, *generation))
    }
}

async fn find_right(app: &App, typed: &str) -> Result<RightId, Problem> {
    let wrong = || Kind::TokenInvalid.detail("no subscription has this code");
    let code = RightCode::parse(typed).ok_or_else(wrong)?;
    let is_meant = |right: &SeatRight| app.tokens.is_genuine(&code.to_string(), |keys| keys.right(right).to_string());
    let lookup = |state: &State| Some(state.rights_within(code.candidates()).find(|right| is_meant(right))?.id);
    app.find(lookup).await?.ok_or_else(wrong)
}

/// Whether the headers contain any credentials for [`Caller::from_headers`] to check. If not, the caller is anonymous.
pub(crate) fn has_credentials(app: &App, headers: &HeaderMap) -> bool {
    headers.contains_key(header::AUTHORIZATION)
        || headers.contains_key(HOLD_TOKEN)
        || cookies::session_token(app, headers).is_some()
}

/// Whether the user is an operator without a required second factor. Such a user can act neither as an operator nor as
/// staff.
pub(crate) fn lacks_factor(app: &App, user: &User) -> bool {
    app.config.operators_need_second_factor && user.is_operator && user.second_factor.is_none()
}

/// Whether an API key has passed its own date, or has expired with the cluster secret that it came from.
pub(crate) fn has_key_expired(app: &App, key: &ApiKey) -> bool {
    key.expires_at_ms.is_some_and(|end| end <= app.now_ms())
        || app.tokens.has_expired(&key.hash, |keys| keys.api_key(key.id))
}

async fn find_key(app: &App, secret: &str) -> Result<Arc<ApiKey>, Problem> {
    let hash = secret_hash(secret);
    let lookup = |state: &State| state.api_key_by_hash(&hash).cloned();
    let mut found = lookup(&app.cluster.state());
    // The key may have just been created through another node. If this node cannot catch up, it responds with 503
    // rather than 401, because clients discard a key that is reported as invalid.
    if found.is_none() {
        app.cluster.linearizable().await?;
        found = lookup(&app.cluster.state());
    }
    let key = found.ok_or_else(|| Kind::TokenInvalid.problem())?;
    if has_key_expired(app, &key) {
        return Err(Kind::TokenExpired.problem());
    }
    app.http.key_usage.note(&key, app.now_ms());
    Ok(key)
}
