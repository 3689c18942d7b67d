//! An event's description says what its author typed, on its page, in the editor's preview and for search engines.

use serde_json::{Value, json};

use crate::support::{Fixture, Node};

async fn preview(node: &Node, text: &str) -> String {
    let shown = node.staff("POST", "/api/v1/description-previews", &json!({"text": text})).await.expect(200);
    shown["html"].as_str().unwrap().replace('\n', "").replace("<br />", "|")
}

#[tokio::test]
async fn dates_stars_and_addresses_stay_as_they_were_typed() {
    let node = Node::start().await;
    let link = |url: &str, label: &str| format!("<a href=\"{url}\">{label}</a>");
    let bare = |url: &str| link(url, url);
    for (text, html) in [
        (
            "Dazu:\n\n3. Mai: Probe\n17. Mai: Gespräch\n2. Juni",
            "<p>Dazu:</p><p>3. Mai: Probe|17. Mai: Gespräch|2. Juni</p>".into(),
        ),
        ("1. Mai\n1. Juni", "<p>1. Mai|1. Juni</p>".to_owned()),
        ("1. 5. 2031: Premiere", "<p>1. 5. 2031: Premiere</p>".into()),
        ("- Termine\n  1. Mai\n  9. Mai", "<ul><li>Termine|1. Mai|9. Mai</li></ul>".into()),
        ("1. Akt\n2. Akt", "<ol><li>Akt</li><li>Akt</li></ol>".into()),
        (
            "Cast:\n- Nina\n- **Jo** & Al",
            "<p>Cast:</p><ul><li>Nina</li><li><strong>Jo</strong> &amp; Al</li></ul>".into(),
        ),
        ("Tänzer*innen und Gäst*innen in *Faust*", "<p>Tänzer*innen und Gäst*innen in <em>Faust</em></p>".into()),
        ("*Die Räuber*innen* `a*b`", "<p><em>Die Räuber*innen</em> a*b</p>".into()),
        ("[Wir](www.example.org/a)", format!("<p>{}</p>", link("https://www.example.org/a", "Wir"))),
        ("[Ring](tel:+441632960415)", format!("<p>{}</p>", link("tel:+441632960415", "Ring"))),
        ("At “https://example.org/a_b_c”.", format!("<p>At “{}”.</p>", bare("https://example.org/a_b_c"))),
        ("(https://example.org/Faust_(Oper))", format!("<p>({})</p>", bare("https://example.org/Faust_(Oper)"))),
        ("(www.example.org)", format!("<p>({})</p>", link("https://www.example.org", "www.example.org"))),
        ("An a@example.org.", format!("<p>An {}.</p>", link("mailto:a@example.org", "a@example.org"))),
        ("<a@example.org>", format!("<p>{}</p>", link("mailto:a@example.org", "a@example.org"))),
        ("[x](javascript:y) <b>z</b>", "<p>x (javascript:y) &lt;b&gt;z&lt;/b&gt;</p>".into()),
        ("<script>x</script>", "<p>&lt;script&gt;x&lt;/script&gt;</p>".into()),
    ] {
        assert_eq!(preview(&node, text).await, html, "{text}");
    }
    node.staff("POST", "/api/v1/description-previews", &json!({"text": "x".repeat(20_001)})).await.expect(422);
}

#[tokio::test]
async fn an_event_has_its_descriptions_as_html_on_request_and_as_plain_text_in_its_data() {
    let node = Node::start().await;
    let path = format!("/api/v1/events/{}", Fixture::build(&node).await.event);
    let texts = json!({"description": "**One**\n\n- [two](example.org)", "descriptions": {"de": "*Eins*"}});
    node.staff("PATCH", &path, &texts).await.expect(200);
    let get = async |rest: &str| node.buyer("GET", &format!("{path}{rest}"), &Value::Null).await.expect(200);
    let event = get("?html=true").await;
    assert!(event["description_html"].as_str().unwrap().starts_with("<p><strong>One</strong></p>"), "{event}");
    assert_eq!(event["descriptions_html"], json!({"de": "<p><em>Eins</em></p>\n"}));
    assert_eq!(get("").await.get("description_html"), None);
    assert_eq!(get("/jsonld").await["@graph"][0]["description"], "One\ntwo");
}
