//! The access to an organization that its members give to programs and other people: API keys, webhooks, apps, open
//! invitations and promoter links.
//!
//! Each of them records its *maker*, the member who answers for it, and ends as soon as that member could no longer
//! make it. Another owner can take it over before then. Access from older rules, and a key that was made with the
//! cluster secret, has no maker and does not end by itself.

use serde::{Deserialize, Serialize};

use crate::catalogue::events;
use crate::command::rejection::{Conflict, Rejection};
use crate::command::{
    Actor, ChangeWebhook, Command, DeleteClient, RevokeApiKey, RevokeInvitation, SetPromoterLink, TakeOverAccess,
    WebhookChange, text,
};
use crate::identity::accounts::{Role, User, links};
use crate::identity::api_keys::{self, Scope};
use crate::identity::audit;
use crate::identity::openid::clients;
use crate::ids::{ClientId, EventId, KeyId, LinkId, OrganizationId, UserId, WebhookId};
use crate::integrations::webhooks;
use crate::state::{Context, State};
use crate::{Added, limits, rules_version};

/// The member who answers for an API key, a webhook, an app, an invitation or a promoter link.
pub type Maker = Added<UserId, 14>;

/// Append-only.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccessId {
    ApiKey(KeyId),
    Webhook(WebhookId),
    App(ClientId),
    Invitation(LinkId),
    PromoterLink(EventId),
}

impl AccessId {
    /// The scope that somebody needs to make access of this kind.
    const fn scope_to_make(self) -> Scope {
        match self {
            Self::ApiKey(_) | Self::Webhook(_) | Self::App(_) => Scope::Keys,
            Self::Invitation(_) => Scope::Members,
            Self::PromoterLink(_) => Scope::Sell,
        }
    }

    fn command_to_end(self, organization: OrganizationId) -> Command {
        match self {
            Self::ApiKey(id) => Command::RevokeApiKey(RevokeApiKey { organization, id }),
            Self::Webhook(id) => {
                Command::ChangeWebhook(ChangeWebhook { organization, id, change: WebhookChange::Delete }.into())
            }
            Self::App(id) => Command::DeleteClient(DeleteClient { organization, id }),
            Self::Invitation(id) => Command::RevokeInvitation(RevokeInvitation { organization, id }),
            Self::PromoterLink(event) => {
                Command::SetPromoterLink(SetPromoterLink { organization, event, is_on: false })
            }
        }
    }
}

/// What API keys, webhooks, apps, invitations and promoter links have in common.
#[derive(Debug, Clone, Copy)]
pub struct GivenAccess<'a> {
    pub id: AccessId,
    pub organization: OrganizationId,
    /// The name of a key or an app, a webhook's URL, the invited address, or the event's title.
    pub name: &'a str,
    pub maker: Option<UserId>,
    /// The scopes that a key or an app has, or that an invitation grants beyond its role.
    pub scopes: &'a [Scope],
    pub used_at_ms: Option<u64>,
}

impl GivenAccess<'_> {
    /// Whether the user's role allows making access of this kind, whatever its scopes.
    pub fn is_of_kind_made_by(&self, user: &User) -> bool {
        let may_make = |role: Role| !role.is_limited() && role.scopes().contains(&self.id.scope_to_make());
        user.role(self.organization).is_some_and(may_make)
    }

    /// Whether the user may be, or stay, the maker.
    pub fn may_have_maker(&self, user: &User) -> bool {
        // A key for monitoring the cluster opens nothing of its organization, so an operator needs no role to keep it.
        let is_only_for_cluster = self.scopes == [Scope::Cluster] && !matches!(self.id, AccessId::Invitation(_));
        let has_scopes = self.scopes.iter().all(|scope| user.may(self.organization, *scope));
        has_scopes && (is_only_for_cluster || self.is_of_kind_made_by(user))
    }
}

impl State {
    /// All access that has been given to an organization, by kind.
    pub fn given_access(&self, organization: OrganizationId) -> impl Iterator<Item = GivenAccess<'_>> {
        let access = move |id, name, maker: &Maker| GivenAccess {
            id,
            organization,
            name,
            maker: maker.0,
            scopes: &[],
            used_at_ms: None,
        };
        let keys = self.api_keys(organization).map(move |key| GivenAccess {
            scopes: &key.scopes,
            used_at_ms: key.used_at_ms,
            ..access(AccessId::ApiKey(key.id), &*key.name, &key.maker)
        });
        let webhooks = self.webhooks_of(organization).map(move |webhook| GivenAccess {
            used_at_ms: webhook.delivered_at_ms,
            ..access(AccessId::Webhook(webhook.id), &*webhook.settings.url, &webhook.maker)
        });
        let apps = self.clients_of(organization).map(move |client| GivenAccess {
            scopes: &client.details.scopes,
            ..access(AccessId::App(client.id), &*client.details.name, &client.maker)
        });
        let invitations = self.invitations_of(organization).map(move |link| GivenAccess {
            scopes: if link.as_operator.is_some() { &[Scope::Cluster] } else { &[] },
            ..access(AccessId::Invitation(link.id), &*link.email, &link.maker)
        });
        let promoter_links = self
            .events()
            .filter(move |event| event.organization == organization && event.promoter_link.is_some())
            .map(move |event| {
                access(AccessId::PromoterLink(event.id), &*event.details.title, &event.promoter_link_maker)
            });
        keys.chain(webhooks).chain(apps).chain(invitations).chain(promoter_links)
    }

    /// The maker of the access that an actor gives now. A key or an app passes on its own maker, so that nobody can
    /// outlast their role by having one key make another.
    ///
    /// Fails if the actor has lost the right since the request was authorised, because such access would never end.
    pub(crate) fn maker_of_new(
        &self,
        id: AccessId,
        organization: OrganizationId,
        actor: Actor,
    ) -> Result<Maker, Rejection> {
        if !self.follows(rules_version::MAKERS) {
            return Ok(Added(None));
        }
        let (maker, is_operator) = match actor {
            Actor::Node | Actor::Buyer => return Ok(Added(None)),
            Actor::User(user) => (Some(user), self.user(user).is_some_and(|user| user.is_operator)),
            Actor::Key(key) => {
                let key = self.api_key(key).ok_or(Conflict::AccessEnded)?;
                (key.maker.0, key.scopes.contains(&Scope::Cluster))
            }
            Actor::Client(client) => {
                let client = self.client(client).ok_or(Conflict::AccessEnded)?;
                (client.maker.0, client.details.scopes.contains(&Scope::Cluster))
            }
        };
        if self.may(actor, organization, id.scope_to_make()) {
            return Ok(Added(maker));
        }
        // An operator makes the first key of a new organization, and hands it to that organization's owner.
        let is_first_key =
            is_operator && matches!(id, AccessId::ApiKey(_)) && self.api_keys(organization).next().is_none();
        if is_first_key { Ok(Added(None)) } else { Err(Conflict::AccessEnded.into()) }
    }
}

/// Ends the access that a user has made and may no longer have. Call this whenever a user loses a right.
pub(crate) fn end_lapsed(state: &mut State, cx: &mut Context, maker: UserId) {
    let user = state.user(maker);
    let has_lapsed =
        |access: &GivenAccess<'_>| access.maker == Some(maker) && user.is_none_or(|user| !access.may_have_maker(user));
    // A key for the cluster alone can belong to an organization that its maker has left, so all are searched.
    let all = state.organizations().flat_map(|organization| state.given_access(organization.id));
    let commands: Vec<Command> =
        all.filter(has_lapsed).map(|access| access.id.command_to_end(access.organization)).collect();
    for command in commands {
        // Each command names a record that exists, so none is rejected.
        drop(audit::run_audited(state, cx, command));
    }
}

/// Makes an owner the maker of the named access. Access that no longer exists is passed over, because a restore may
/// have lost one of several keys.
pub(crate) fn take_over(state: &mut State, cx: &mut Context, c: &TakeOverAccess) -> Result<(), Rejection> {
    text::count("ids", c.ids.len(), 1, limits::ACCESS_TAKEN_OVER_MAX)?;
    let owner = state.user(c.owner).filter(|user| user.role(c.organization) == Some(Role::Owner));
    let owner = owner.ok_or(Conflict::NotAnOwner)?;
    let named = state.given_access(c.organization).filter(|access| c.ids.contains(&access.id));
    let ids: Vec<AccessId> = named.filter(|access| access.may_have_maker(owner)).map(|access| access.id).collect();
    for id in ids {
        match id {
            AccessId::ApiKey(id) => api_keys::set_maker(state, cx, id, c.owner),
            AccessId::Webhook(id) => webhooks::set_maker(state, cx, id, c.owner),
            AccessId::App(id) => clients::set_maker(state, cx, id, c.owner),
            AccessId::Invitation(id) => links::set_maker(state, cx, id, c.owner),
            AccessId::PromoterLink(id) => events::set_promoter_link_maker(state, cx, id, c.owner),
        }
    }
    Ok(())
}
