//! Validates and normalizes people's names and e-mail addresses in one place, before anything is sold, sent or stored.
//! Names in the catalogue are handled in `names`, and proof of owning an address in `identity::accounts`.

use booking::Added;
use booking::selling::orders::Buyer;
use idna::uts46::{AsciiDenyList, DnsLength, Hyphens, Uts46};
use search::names::tidy;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::app::App;
use crate::http::problem::{Kind, Problem};

/// The maximum length of the part before the @ (RFC 5321, 4.5.3.1.1).
const LOCAL_BYTES_MAX: usize = 64;
const ADDRESS_BYTES_MAX: usize = 254;

/// The top-level domains by which a web address in a name is recognised: the country codes and the most common others.
/// `in` is left out, because Austrian titles such as `Mag.in` end with it.
const TOP_LEVEL_DOMAINS: &str = " ac ad ae af ag ai al am ao aq ar as at au aw ax az ba bb bd be bf bg bh bi bj bm bn bo br bs bt bw by bz ca cc cd cf \
    cg ch ci ck cl cm cn co cr cu cv cw cx cy cz de dj dk dm do dz ec ee eg er es et eu fi fj fk fm fo fr ga gd ge gf gg gh gi gl gm gn gp \
    gq gr gs gt gu gw gy hk hm hn hr ht hu id ie il im io iq ir is it je jm jo jp ke kg kh ki km kn kp kr kw ky kz la lb lc li lk lr ls lt lu \
    lv ly ma mc md me mg mh mk ml mm mn mo mp mq mr ms mt mu mv mw mx my mz na nc ne nf ng ni nl no np nr nu nz om pa pe pf pg ph pk pl pm pn \
    pr ps pt pw py qa re ro rs ru rw sa sb sc sd se sg sh si sk sl sm sn so sr ss st su sv sx sy sz tc td tf tg th tj tk tl tm tn to tr tt \
    tv tw tz ua ug uk us uy uz va vc ve vg vi vn vu wf ws ye yt za zm zw \
    com net org info biz edu gov int mobi app dev web xyz top site online shop store club live link click vip icu cyou buzz fun space website \
    tech cloud blog news wiki email chat games casino bet loan bid stream download sbs quest monster bond lol рф ";

fn invalid_field(pointer: &str, why: &str) -> Problem {
    let field = pointer.trim_start_matches('/').replace('/', ".");
    Kind::RuleViolated.detail(format!("{field} {why}")).with("pointer", pointer)
}

/// Whether a mail client would turn this word into a link.
fn looks_like_url(word: &str) -> bool {
    // Browsers treat these characters as dots.
    const DOTS: [char; 4] = ['.', '\u{3002}', '\u{ff0e}', '\u{ff61}'];
    if !word.contains(DOTS) {
        return word.contains("://");
    }
    let word = word.replace(DOTS, ".");
    let lowercase = word.to_lowercase();
    if lowercase.contains("://") || lowercase.starts_with("www.") {
        return true;
    }
    let (host, has_path) = word.split_once(['/', '?', '#', ':']).map_or((&*word, false), |(host, _)| (host, true));
    let host = host.rsplit('@').next().unwrap_or_default();
    let Some((name, tld)) = host.trim_end_matches('.').rsplit_once('.') else { return false };
    let is_tld = !tld.is_empty() && TOP_LEVEL_DOMAINS.contains(&format!(" {} ", tld.to_lowercase()));
    // `J.de Vries` and `Wei.Li` are names with a missing space, but `t.me/…` is a link.
    let is_name = name.chars().count() < 2 || tld.chars().count() == 2 && is_capitalized(tld);
    is_tld && (has_path || !is_name)
}

fn is_capitalized(word: &str) -> bool {
    let mut chars = word.chars();
    chars.next().is_some_and(char::is_uppercase) && chars.all(char::is_lowercase)
}

/// Normalizes a person's name, removing invisible characters. A name that contains a URL is rejected: names appear in
/// e-mails, so anybody could otherwise have links sent to strangers. `pointer` locates the field in the request.
pub fn parse_name(pointer: &str, typed: &str) -> Result<Box<str>, Problem> {
    let name = tidy(typed);
    let mut words =
        name.split(|c: char| c.is_whitespace() || matches!(c, ',' | ';' | '(' | ')' | '<' | '>' | '"' | '|'));
    if let Some(link) = words.find(|word| looks_like_url(word)) {
        let why = format!("contains a web address ({link}): remove it, or add a space after the dot if it is not one");
        return Err(invalid_field(pointer, &why));
    }
    Ok(name.into())
}

/// Validates an e-mail address and normalizes it to a form that every mail server accepts: no invisible characters, and
/// an international domain in Punycode. This is the only syntax check for addresses.
pub(crate) fn parse_email(pointer: &str, typed: &str) -> Result<Box<str>, Problem> {
    let wrong = || invalid_field(pointer, "must be an e-mail address, such as name@example.org");
    normalize_email(typed).ok_or_else(|| wrong().with_reason("not-an-email-address"))
}

/// Like `parse_email`, but allows an empty address.
pub(crate) fn parse_optional_email(pointer: &str, typed: &str) -> Result<Box<str>, Problem> {
    parse_email(pointer, typed)
        .or_else(|problem| if tidy(typed).is_empty() { Ok(Box::default()) } else { Err(problem) })
}

pub fn normalize_email(typed: &str) -> Option<Box<str>> {
    let typed = tidy(typed);
    let (local, domain) = typed.rsplit_once('@')?;
    // Only the unquoted form of RFC 5322. Few servers accept non-ASCII characters before the @, and they are usually
    // typos.
    let is_plain = |b: u8| b.is_ascii_alphanumeric() || b"!#$%&'*+-/=?^_`{|}~".contains(&b);
    let mut atoms = local.split('.');
    if local.len() > LOCAL_BYTES_MAX || !atoms.all(|atom| !atom.is_empty() && atom.bytes().all(is_plain)) {
        return None;
    }
    let domain = domain.strip_suffix('.').unwrap_or(domain);
    let ascii = Uts46::new()
        .to_ascii(domain.as_bytes(), AsciiDenyList::STD3, Hyphens::CheckFirstLast, DnsLength::Verify)
        .ok()?;
    let (_, top) = ascii.rsplit_once('.')?;
    if top.len() < 2 || top.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    // Keep an ASCII domain as it was typed, so that people recognize their address.
    let address = [local, "@", if domain.is_ascii() { domain } else { &ascii }].concat();
    (address.len() <= ADDRESS_BYTES_MAX).then(|| address.into())
}

/// Normalizes an address in order to look it up. Invalid input is only trimmed.
pub(crate) fn email_for_lookup(typed: &str) -> Box<str> {
    normalize_email(typed).unwrap_or_else(|| typed.trim().into())
}

/// The stored address of the account that matches the input. Accounts from earlier versions may have an address that is
/// no longer valid or was never normalized.
pub(crate) fn account_email(app: &App, typed: &str) -> Option<Box<str>> {
    let state = app.cluster.state();
    let user = state.user_by_address(typed).or_else(|| state.user_by_address(&email_for_lookup(typed)));
    user.map(|user| user.email.clone())
}

#[derive(Debug, Default, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Buyer)]
pub(crate) struct BuyerJson {
    /// Required unless sold at the box office. A name that contains a web address is refused, because it could be used
    /// for spam.
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    pub(crate) name: Box<str>,
    /// Required unless sold at the box office. An international domain is stored as `xn--…`.
    #[serde(default)]
    #[schema(value_type = String, max_length = 200)]
    pub(crate) email: Box<str>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, max_length = 64)]
    pub(crate) phone: Option<Box<str>>,
    /// BCP 47 language tag.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>, max_length = 64)]
    pub(crate) language: Option<Box<str>>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) if_name_differs: Option<IfNameDiffers>,
}

/// Who is meant if the e-mail address is known only under other names. `ask` refuses with the reason `name-differs` and
/// the `customers`. It is the default for a membership or a new subscription; other orders are asked about only at the
/// box office. An `other_person` becomes a new customer in that household, in the shop once they have paid.
/// `same_person` is refused with `name-needed` if several people have the address. A caller who is not staff and has
/// not proved the address is never refused: `ask` then means `other_person`, and an order with nothing to pay goes to
/// the customer who has the address.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum IfNameDiffers {
    SamePerson,
    OtherPerson,
    #[default]
    Ask,
}

pub(crate) fn parse_buyer(body: &BuyerJson) -> Result<Buyer, Problem> {
    let tidied = |text: &Option<Box<str>>| text.as_deref().map(|text| tidy(text).into());
    Ok(Buyer {
        name: parse_name("/buyer/name", &body.name)?,
        email: parse_optional_email("/buyer/email", &body.email)?,
        phone: tidied(&body.phone),
        language: tidied(&body.language),
        is_by_name: Added((body.if_name_differs == Some(IfNameDiffers::OtherPerson)).then_some(())),
    })
}

/// The language in whose alphabet an organization sorts people: that of its first venue's country.
pub(crate) fn sorting_language(state: &booking::State, organization: booking::ids::OrganizationId) -> String {
    let venue = state.venues().find(|venue| venue.organization == organization);
    let language = venue.and_then(|venue| search::surnames::language_of(&venue.details.country));
    language.as_deref().unwrap_or("en").to_owned()
}

pub(crate) fn sort_by_surname<T>(
    state: &booking::State,
    organization: booking::ids::OrganizationId,
    people: &mut [T],
    name: impl Fn(&T) -> &str,
) {
    search::surnames::sort(people, &sorting_language(state, organization), name);
}
