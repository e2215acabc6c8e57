//! The TypeScript declarations match the code.

use raft_playground::api::events::HostEvent;
use raft_playground::features::shared::options::ATTRIBUTES;

const DECLARATIONS: &str = include_str!("../../www/element/raft-playground.d.ts");

/// The body of an interface, with single spaces.
fn interface(name: &str) -> String {
    let (_, rest) = DECLARATIONS.split_once(&format!("interface {name} {{")).expect(name);
    let (body, _) = rest.split_once("\n}").expect("its end");
    let lines = body.lines().map(str::trim).filter(|line| !line.starts_with(['/', '*']));
    lines.collect::<Vec<_>>().join(" ").trim().to_owned()
}

#[test]
fn each_event_is_declared_with_its_detail_and_no_other_is() {
    let declared = interface("RaftPlaygroundEventMap");
    for event in HostEvent::ALL {
        let detail = event.detail().replace(", ", "; ");
        let wanted = [
            format!("{}: CustomEvent<{{ {detail} }}>;", event.name()),
            format!("{}: CustomEvent<{{ {detail}; }}>;", event.name()),
        ];
        assert!(wanted.iter().any(|wanted| declared.contains(wanted)), "{} is not in {declared}", wanted[0]);
    }
    // The element itself sends one more event: `ready`, when the program has loaded.
    assert!(declared.contains("ready: CustomEvent<"));
    assert_eq!(declared.matches(": CustomEvent<").count(), HostEvent::ALL.len() + 1);
}

#[test]
fn each_setting_is_declared_and_no_other_is() {
    let declared = interface("RaftPlaygroundSettings");
    let names: Vec<&str> =
        declared.split("; ").filter_map(|member| member.split_once(": ")).map(|(name, _)| name).collect();
    for setting in &ATTRIBUTES {
        // Every element has `lang`, and `link` has a getter of its own.
        let is_elsewhere = ["lang", "link"].contains(&setting.name);
        assert!(is_elsewhere || names.contains(&setting.name), "{} is not in {names:?}", setting.name);
    }
    for name in names {
        // The element handles `loading` before the program exists.
        assert!(
            name == "loading" || ATTRIBUTES.iter().any(|setting| setting.name == name),
            "{name} is not a setting"
        );
    }
}
