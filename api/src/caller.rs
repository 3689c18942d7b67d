//! Who sends a request: an API key, a signed-in user, hold tokens, or nobody in particular. This is read from the
//! headers before anything else. What the caller may do is looked up in this node's state each time, so that a removed
//! member or an ended session loses access at once. Deliberately not here: what a hold token opens (see `tokens`), and
//! what a role may do (`booking::accounts::roles`).

use std::sync::Arc;

use axum::http::request::Parts;
use axum::http::{HeaderMap, HeaderName, header};
use booking::State;
use booking::accounts::{OPERATOR, User};
use booking::command::Actor;
use booking::ids::{EntryId, HoldId, OrganizationId, SessionId, TicketId};
use booking::issuer::Granted;
use booking::keys::{ApiKey, Scope};
use booking::limits::TRANSFERS_PER_TICKET_MAX;
use booking::orders::{Order, Ticket};

use crate::accounts::sessions;
use crate::app::App;
use crate::issuer::access::{self, Claims};
use crate::problem::{Kind, Problem};
use crate::tokens::{HoldToken, TicketToken, secret_hash};
use crate::visit::Visit;

/// Tokens of one request at most: as many as an order may take over holds.
const TOKENS_MAX: usize = booking::limits::HOLDS_PER_ORDER_MAX;
/// The header with tokens of holds.
const HOLD_TOKEN: HeaderName = HeaderName::from_static("x-hold-token");

/// Who calls.
#[derive(Debug, Clone, Default)]
pub(crate) struct Caller {
    staff: Option<Staff>,
    /// The scopes of the route's row, once the caller is known to have one of them.
    route_scopes: &'static [Scope],
    signed_in: Option<SignedIn>,
    /// Whether the user who is signed in runs the cluster, with or without working for an organization.
    is_operator: bool,
    /// Whether an access token was shown.
    is_program: bool,
    /// The user for whom a program acts.
    lets_act: Option<Arc<User>>,
    /// Whether it runs the cluster and may do nothing before it has set a second factor up.
    lacks_factor: bool,
    tokens: Vec<HoldToken>,
    /// Of tickets that were passed on.
    tickets: Vec<TicketToken>,
    /// The entry on a waitlist whose token was shown, and whether that was mailed.
    entry: Option<(EntryId, bool)>,
}

/// For whom the caller works, and what it may do there.
#[derive(Debug, Clone)]
pub(crate) struct Staff {
    pub(crate) organization: OrganizationId,
    pub(crate) scopes: Vec<Scope>,
    actor: Actor,
}

impl Staff {
    /// 404 to whoever works for another organization: what is not theirs is not there.
    pub(crate) fn must_work_for(&self, organization: OrganizationId) -> Result<(), Problem> {
        if self.organization == organization { Ok(()) } else { Err(Kind::NotFound.problem()) }
    }
}

/// Who is signed in.
#[derive(Debug, Clone)]
pub(crate) struct SignedIn {
    pub(crate) user: Arc<User>,
    pub(crate) session: SessionId,
}

impl Caller {
    /// Who was admitted to the route already, or else whoever the headers name.
    pub(crate) async fn of(app: &App, parts: &mut Parts) -> Result<Self, Problem> {
        if let Some(admitted) = parts.extensions.remove::<Self>() {
            return Ok(admitted);
        }
        let caller = Self::read(app, &parts.headers).await?;
        if let Some(visit) = Visit::of(parts) {
            visit.made_by(app, &caller)?;
        }
        Ok(caller)
    }

    /// Reads `Authorization`, `X-Hold-Token`, and the session's cookie if no API key is shown. A token that is not one of
    /// this cluster's is an error wherever it is shown; a session that has ended is nobody's.
    async fn read(app: &App, headers: &HeaderMap) -> Result<Self, Problem> {
        let mut caller = Self::default();
        if let Some(value) = headers.get(header::AUTHORIZATION) {
            let text = value.to_str().unwrap_or_default();
            let bearer = text.get(..7).filter(|scheme| scheme.eq_ignore_ascii_case("bearer ")).map(|_| text);
            let token = bearer.and_then(|t| t.get(7..)).map(str::trim).unwrap_or_default();
            if token.starts_with("usk_") {
                let key = find_key(app, token).await?;
                caller.staff = Some(Staff {
                    organization: key.organization,
                    scopes: key.scopes.clone(),
                    actor: Actor::Key(key.id),
                });
            } else if token.starts_with("eyJ") {
                let claims = access::verify(app, token)?;
                caller = Self::of_claims(app, &claims).await?;
            } else if token.starts_with("utt_") {
                caller.tickets.push(app.tokens.read_ticket(token).ok_or_else(|| Kind::TokenInvalid.problem())?);
            } else if token.starts_with("uwt_") {
                caller.entry = Some(app.tokens.read_entry(token).ok_or_else(|| Kind::TokenInvalid.problem())?);
            } else {
                caller.tokens.push(app.tokens.read_hold(token).ok_or_else(|| Kind::TokenInvalid.problem())?);
            }
        }
        if caller.staff.is_none()
            && !caller.is_program
            && let Some(session) = sessions::shown(app, headers)
        {
            caller.sign_in(app, session, headers).await?;
        }
        for value in headers.get_all(HOLD_TOKEN) {
            for token in value.to_str().unwrap_or_default().split(',').map(str::trim).filter(|t| !t.is_empty()) {
                let token = app.tokens.read_hold(token).ok_or_else(|| Kind::TokenInvalid.problem())?;
                if caller.tokens.len() >= TOKENS_MAX {
                    return Err(Problem::malformed("header", "X-Hold-Token", "too many tokens"));
                }
                caller.tokens.push(token);
            }
        }
        Ok(caller)
    }

    /// Whoever is signed in by the session's cookie, whatever else the headers say.
    pub(crate) async fn of_session(app: &App, headers: &HeaderMap) -> Result<Self, Problem> {
        let mut caller = Self::default();
        if let Some(session) = sessions::shown(app, headers) {
            caller.sign_in(app, session, &HeaderMap::new()).await?;
        }
        Ok(caller)
    }

    /// Whom an access token stands for, as far as what it rests on is still there: the client; the grant, and with it the
    /// session; what the user is in the client's organization.
    pub(crate) async fn of_claims(app: &App, claims: &Claims) -> Result<Self, Problem> {
        let ended = || Kind::TokenInvalid.detail("the client, session or grant behind this token has ended");
        // It may have been made a moment ago through another node.
        let look = |state: &State| {
            let client = state.client(claims.client_id)?.clone();
            let Some(id) = claims.grant else { return Some((client, None)) };
            let grant = state.grant(id).filter(|grant| grant.client == client.id)?;
            let session = state.session(grant.session).filter(|session| session.ends_at_ms > app.now_ms())?;
            Some((client, Some(state.user(session.user)?.clone())))
        };
        let (client, user) = app.find(look).await?.ok_or_else(ended)?;
        let named: Vec<Scope> = access::read(&claims.scope)
            .into_iter()
            .filter_map(|granted| if let Granted::Scope(scope) = granted { Some(scope) } else { None })
            .filter(|scope| client.details.scopes.contains(scope))
            .filter(|scope| {
                user.as_ref().is_none_or(|user| user.may(client.organization, *scope) && !lacks_factor(app, user))
            })
            .collect();
        let actor = user.as_ref().map_or(Actor::Client(client.id), |user| Actor::User(user.id));
        let staff = Staff { organization: client.organization, scopes: named, actor };
        let staff = Some(staff).filter(|staff| !staff.scopes.is_empty());
        Ok(Self { staff, lets_act: user, is_program: true, ..Self::default() })
    }

    async fn sign_in(&mut self, app: &App, shown: &str, headers: &HeaderMap) -> Result<(), Problem> {
        let Some(id) = app.tokens.read_session(shown) else { return Ok(()) };
        // It may have begun a moment ago through another node.
        let look = |state: &State| {
            let session = state.session(id)?;
            Some((session.clone(), state.user(session.user)?.clone()))
        };
        let Some((session, user)) = app.find(look).await? else { return Ok(()) };
        if session.ends_at_ms <= app.now_ms() {
            return Ok(());
        }
        self.signed_in = Some(SignedIn { user: user.clone(), session: id });
        if lacks_factor(app, &user) {
            self.lacks_factor = true;
            return Ok(());
        }
        let named = headers.get("x-organization").map(|value| value.to_str().unwrap_or_default().parse());
        let organization: Option<OrganizationId> = match named {
            Some(Ok(id)) => Some(id),
            Some(Err(_)) => {
                return Err(Problem::malformed("header", "X-Organization", "expected an organization's id"));
            }
            // Whoever works for one need not say for which.
            None => user.roles.first().filter(|_| user.roles.len() == 1).map(|(id, _)| *id),
        };
        self.is_operator = user.is_operator;
        self.staff = organization.and_then(|organization| {
            let mut scopes = user.role(organization)?.scopes().to_vec();
            if user.is_operator {
                scopes.extend(OPERATOR);
            }
            Some(Staff { organization, scopes, actor: Actor::User(user.id) })
        });
        Ok(())
    }

    /// For the history.
    pub(crate) fn actor(&self) -> Actor {
        let user = self.signed_in.as_ref().map(|who| &who.user).or(self.lets_act.as_ref());
        let user = user.map(|user| Actor::User(user.id));
        self.staff.as_ref().map(|staff| staff.actor).or(user).unwrap_or(Actor::Buyer)
    }

    /// Who is signed in.
    pub(crate) fn signed_in(&self) -> Option<&SignedIn> {
        self.signed_in.as_ref()
    }

    /// The user for whom a program acts.
    pub(crate) fn lets_act(&self) -> Option<&Arc<User>> {
        self.lets_act.as_ref()
    }

    /// The organization that it works for.
    pub(crate) fn works_for(&self) -> Option<OrganizationId> {
        self.staff.as_ref().map(|staff| staff.organization)
    }

    /// Whether the audit log has what it does: of whoever works somewhere, and of programs.
    pub(crate) fn is_audited(&self) -> bool {
        let works = self.signed_in.as_ref().is_some_and(|who| who.user.is_audited());
        self.is_staff() || self.is_program || works
    }

    /// Whether it works for any organization, or runs the cluster.
    pub(crate) fn is_staff(&self) -> bool {
        self.staff.is_some() || self.is_operator
    }

    /// Whether nothing was shown.
    pub(crate) fn is_nobody(&self) -> bool {
        let shows_who = self.staff.is_some() || self.signed_in.is_some() || self.is_program;
        !shows_who && self.tokens.is_empty() && self.tickets.is_empty() && self.entry.is_none()
    }

    /// Refuses a caller who has none of these scopes, either from an organization or as an operator.
    pub(crate) fn must_have(&self, scopes: &[Scope]) -> Result<(), Problem> {
        if self.is_operator && OPERATOR.iter().any(|scope| scopes.contains(scope)) {
            return Ok(());
        }
        self.staff_of(scopes).map(|_| ())
    }

    /// Checks the scopes in the route's row, one of which the caller must have.
    pub(crate) fn authorize(&mut self, scopes: &'static [Scope]) -> Result<(), Problem> {
        self.must_have(scopes)?;
        self.route_scopes = scopes;
        Ok(())
    }

    /// The staff member or API key that has the scope which the route table requires. If the handler's row requires no
    /// scope, or lets in an operator without an organization, this is a bug and fails with 500 instead of granting
    /// access.
    pub(crate) fn authorized(&self) -> Result<&Staff, Problem> {
        self.staff.as_ref().filter(|_| !self.route_scopes.is_empty()).ok_or_else(|| Kind::Internal.problem())
    }

    /// Checks a scope that only some requests to a route need. The route's own scope is in the route table.
    pub(crate) fn staff(&self, scope: Scope) -> Result<&Staff, Problem> {
        self.staff_of(std::slice::from_ref(&scope))
    }

    /// The same for one of several scopes. The problem names the first.
    pub(crate) fn staff_of(&self, scopes: &[Scope]) -> Result<&Staff, Problem> {
        match &self.staff {
            None if self.is_nobody() => Err(Kind::TokenMissing.problem()),
            None if self.lacks_factor => Err(Kind::SecondFactorRequired.problem()),
            Some(staff) if staff.scopes.iter().any(|scope| scopes.contains(scope)) => Ok(staff),
            Some(_) | None => {
                let name = Scope::NAMES.iter().find(|(s, _)| scopes.first() == Some(s)).map_or("", |(_, name)| name);
                Err(Kind::RoleRequired.detail(format!("this needs the scope {name}")).with("scope", name))
            }
        }
    }

    /// 401 if nothing was shown.
    pub(crate) fn must_be_somebody(&self) -> Result<(), Problem> {
        if self.is_nobody() { Err(Kind::TokenMissing.problem()) } else { Ok(()) }
    }

    /// Who is signed in; 401 if nobody is.
    pub(crate) fn must_be_signed_in(&self) -> Result<&SignedIn, Problem> {
        self.signed_in.as_ref().ok_or_else(|| Kind::TokenMissing.detail("sign in first"))
    }

    /// The organization that it works for, if it has one of the scopes there.
    pub(crate) fn organization_with(&self, scopes: &[Scope]) -> Option<OrganizationId> {
        self.staff.as_ref().filter(|k| k.scopes.iter().any(|s| scopes.contains(s))).map(|k| k.organization)
    }

    /// Whether it may see what only staff of the organization see of the catalogue.
    pub(crate) fn sees(&self, organization: OrganizationId) -> bool {
        self.organization_with(&[Scope::Read, Scope::Catalogue]) == Some(organization)
    }

    /// Whether it may sell for the organization.
    pub(crate) fn sells(&self, organization: OrganizationId) -> bool {
        self.organization_with(&[Scope::Sell]) == Some(organization)
    }

    /// Whether it may read the organization's orders.
    pub(crate) fn reads_orders(&self, organization: OrganizationId) -> bool {
        self.organization_with(&[Scope::Read, Scope::Sell]) == Some(organization)
    }

    /// Whether it may act on the hold: by its token.
    pub(crate) fn opens(&self, app: &App, hold: HoldId) -> bool {
        app.tokens.opens(&self.tokens, hold)
    }

    /// Whether it has the token of this entry on a waitlist: then whether that is the one that was mailed.
    pub(crate) fn waits(&self, id: EntryId) -> Option<bool> {
        self.entry.filter(|(entry, _)| *entry == id).map(|(_, mailed)| mailed)
    }

    /// Whether it is the order's buyer: by the account that it was bought with, or whose address, which was proved, it was given.
    pub(crate) fn bought(&self, order: &Order) -> bool {
        let is_theirs = |user: &User| order.account == Some(user.id) || user.has(&order.buyer.email);
        self.signed_in.as_ref().is_some_and(|who| is_theirs(&who.user))
    }

    /// Whether the ticket was transferred to it and is still its own: by the token of its link.
    pub(crate) fn has_ticket(&self, app: &App, ticket: &Ticket) -> bool {
        ticket.holder.is_some() && app.tokens.opens_ticket(&self.tickets, ticket.id, ticket.generation)
    }

    /// How often the ticket had been transferred when it was to the caller, who may have transferred it since; none if it never was.
    pub(crate) fn held_ticket(&self, app: &App, id: TicketId) -> Option<u16> {
        (1..=TRANSFERS_PER_TICKET_MAX).find(|generation| app.tokens.opens_ticket(&self.tickets, id, *generation))
    }
}

/// Whether the headers have anything for [`Caller::read`] to check. If not, the caller is nobody in particular.
pub(crate) fn has_credentials(app: &App, headers: &HeaderMap) -> bool {
    headers.contains_key(header::AUTHORIZATION)
        || headers.contains_key(HOLD_TOKEN)
        || sessions::shown(app, headers).is_some()
}

/// Whether somebody who runs the cluster has no second factor where one is needed: then neither this nor any other work can
/// be done.
pub(crate) fn lacks_factor(app: &App, user: &User) -> bool {
    app.config.operators_need_second_factor && user.is_operator && user.second_factor.is_none()
}

async fn find_key(app: &App, secret: &str) -> Result<Arc<ApiKey>, Problem> {
    let hash = secret_hash(secret);
    let look = |state: &State| state.api_key_by_hash(&hash).cloned();
    let mut found = look(&app.cluster.state());
    // The key may have been made a moment ago through another node; a node that cannot know says so (503), for whoever
    // is told that a key is none throws it away.
    if found.is_none() {
        app.cluster.linearizable().await?;
        found = look(&app.cluster.state());
    }
    let key = found.ok_or_else(|| Kind::TokenInvalid.problem())?;
    let has_ended = app.tokens.has_ended(&key.hash, |from| from.api_key(key.id));
    if has_ended || key.expires_at_ms.is_some_and(|end| end <= app.now_ms()) {
        return Err(Kind::TokenExpired.problem());
    }
    app.used.note(&key, app.now_ms());
    Ok(key)
}
