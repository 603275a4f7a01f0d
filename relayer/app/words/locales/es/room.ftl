## Calling and adjourning

field-meeting-votes = ¿Dónde se vota?
hint-meeting-votes = En la sala vota toda la lista de miembros. En el sitio, solo quienes han iniciado sesión.
meeting-votes-site = En el sitio
meeting-votes-room = En la sala
field-meeting-of = ¿Quién se reúne?
hint-meeting-of = Los cargos se reúnen sin el plazo de convocatoria de los miembros, y votan en la sala. Los miembros pueden leer su acta.
meeting-of-members = Todos los miembros
room-votes-here = Se vota en la sala.
room-office-meets = Esta reunión es solo para: { $office }.
meeting-adjourn = Aplazar la reunión
meeting-adjourn-about = Los puntos sin decidir pasan a una nueva reunión, y los miembros reciben su convocatoria.
submit-adjourn = Aplazar y avisar a los miembros
meeting-adjourned-to = Aplazada hasta { $at }.
meeting-adjourned-from = Es la continuación de la reunión de { $at }.
meeting-continuation = Ir a la siguiente sesión
meeting-repeat = { $title } no alcanzó el cuórum en la sesión anterior.
submit-repeat-motion = Proponerla de nuevo
problem-meeting-is-adjourned = Esta reunión ya se ha aplazado. Cambia o cancela su siguiente sesión.
problem-meeting-adjourned-earlier = La siguiente sesión debe empezar después de esta reunión.
problem-meeting-not-own-board = Solo quien ocupa un cargo con varias plazas puede convocar una reunión de ese cargo, y no puede incluir a otros grupos.
problem-meeting-in-room = Esta reunión vota en la sala. Añade tu moción en su página.
problem-meeting-not-in-room = Esta reunión vota en el sitio, y no en la sala.
problem-meeting-record-kept = Esto forma parte del registro de una reunión. Cámbialo en la página de la reunión.
problem-room-joint = Una reunión de varios grupos vota en el sitio, salvo que sea de una federación y se convoque en el sitio de esa federación.
problem-meeting-votes-fixed = Solo se puede cambiar dónde se vota mientras la reunión no tenga mociones ni acta. Los cargos siempre votan en la sala.

## Questions and candidates

room-add-motion = Añadir al orden del día
room-admit = Admitir a nuevos miembros
room-admit-about = La reunión vota sobre una lista de personas.
room-admit-coop-about = La reunión vota sobre la admisión de una cooperativa.
room-add-election = Añadir una elección
submit-room-election = Añadir la elección
field-room-places = Plazas por cubrir
hint-room-places = Déjalo vacío para cubrirlas todas.
room-election-title = Elección: { $role }
room-election-about = Plazas por cubrir ({ $role }): { $count }
room-add-dues = Proponer nuevas cuotas
submit-room-dues = Añadir las nuevas cuotas
room-dues-title = Nuevas cuotas
room-dues-about = Cuotas de { $amount } { $every }, desde el { $day }
room-candidates = Candidaturas: { $names }
room-outgoing = Plazas que se renuevan: las de { $names }
room-outgoing-none = No se renueva la plaza de nadie.
room-change-outgoing = Cambiar qué plazas se renuevan
field-room-outgoing = ¿De quién son las plazas que se renuevan?
hint-room-outgoing = Cada una de estas personas deja el cargo, salvo que la reunión la reelija.
submit-room-outgoing = Guardar la lista
field-room-candidate = Candidatura
room-nominate = Proponer a un miembro
submit-room-nominate = Añadir candidatura
room-invitee = Proponer a otra persona
field-room-invitee-name = Su nombre
hint-room-invitee-name = Si gana, la confirmación también le invita. En esta reunión, un nombre designa a una sola persona.
submit-room-invitee = Añadir candidatura
problem-room-invitee-listed = Ya hay alguien con este nombre en la lista de miembros. Propón a esa persona desde la lista.
problem-room-candidate-group = Un grupo no puede ocupar un cargo. Propón a uno de sus miembros por su nombre.
problem-room-one-candidate = Una candidatura necesita el número de un miembro o un nombre nuevo. Para retirarla hace falta el número.
problem-room-representatives-only = Solo quien representa a tu cooperativa puede añadir puntos al orden del día en su nombre.
room-stand-down = Retirar una candidatura
submit-room-stand-down = Quitar candidatura
room-invite = Invitar a { $name }
room-withdraw = Retirar mi moción
submit-withdraw-question = Retirar
problem-room-same-title = El orden del día ya tiene una votación con este título. Elige otro título, o quita antes ese punto.
problem-room-has-result = Ya se ha anotado un resultado. Bórralo antes.
problem-room-candidates-full = Una elección puede tener 60 candidaturas como máximo.

## Attendance

room-quorum-list = Presentes: { $present }. Con representación: { $proxies }. El cuórum es de { $quorum } de los { $voters } miembros con voto de la lista.
room-quorum-office = Presentes: { $present }. Con representación: { $proxies }. El cuórum es de { $quorum } de las { $voters } personas que ocupan el cargo.
room-quorum-coops = Cooperativas presentes: { $present }. Con representación: { $proxies }. El cuórum es de { $quorum } de las { $voters } cooperativas con voto.
room-votes-present = Las cooperativas presentes o representadas tienen { $count } de los { $all } votos.
room-coop-present = { $coop }, representada por { $names }
room-coop-unnamed = { $coop }, sin portavoz indicado
room-also-present = También asisten: { $names }
room-speaker = Indicar quién habla por una cooperativa
field-speaker-coop = Cooperativa
field-speaker-name = ¿Quién habla en su nombre?
hint-speaker-name = Esto también marca la cooperativa como presente.
submit-speaker = Guardar el nombre
problem-room-no-coops = Esto solo es posible en una reunión de las cooperativas de una federación.
problem-room-not-a-coop = Elige una cooperativa que tuviera voto al empezar la reunión.
room-no-quorum = La reunión no tuvo cuórum.
attendance-totals = Miembros en la lista: { $members }. Las votaciones en el sitio, y sus cuórums, solo cuentan a los miembros con voto que han iniciado sesión: { $voters }.
room-proxies = Anotar una representación
room-proxy = { $holder } por { $member }
room-proxy-list = Representaciones: { $names }
room-warn-proxies = { $name } tiene más representaciones de las que permiten las reglas ({ $count }, con un límite de { $most }).
field-proxy-member = Miembro ausente
field-proxy-holder = Le representa
hint-proxy-holder = La representación cuenta mientras este miembro esté presente.
field-proxy-ended = Quitar representaciones
hint-proxy-ended = Marca las que se anotaron por error.
submit-proxies = Guardar representaciones
problem-room-own-proxy = Un miembro no puede representarse a sí mismo.

## Recording results

room-count-yes = A favor
room-count-no = En contra
room-count-abstained = Abstenciones
room-method = ¿Cómo se decidió?
room-method-count = Por recuento
room-method-agreed = Acordado sin votación
room-method-casting-vote = Por voto de calidad
room-method-lot = Por sorteo
room-outcome = Resultado
room-outcome-automatic = Calcularlo por mí
room-outcome-passed = Aprobada
room-outcome-lost = Rechazada
room-outcome-not-reached = Sin decidir
room-adjourned = Aplazada
room-decided = Decidida
room-elected = Personas elegidas: { $names }
room-declared = Personas proclamadas
room-amend = Enmendar la moción o el resultado
room-write-minutes = Redactar el acta
room-more = Añadir un punto, ver las tareas o aplazar
room-next-item = Siguiente punto
room-add-note = Añadir una nota
room-change-candidates = Cambiar los candidatos
room-change-election = Cambiar los candidatos o el resultado
room-amended-amount = Enmendada a { $amount }
room-original-amount = El importe de la convocatoria era { $amount }.
minutes-codes-heading = Códigos de comprobación
minutes-codes-about = Estos códigos identifican los efectos exactos de cada decisión, para que las firmas también los cubran.
minutes-code = Punto { $item }: { $code }
room-warn-quorum = Las reglas exigen { $needed ->
    [one] { $needed } miembro
   *[other] { $needed } miembros
    } para esta votación. Presentes o con representación: { $count }.
room-warn-votes = Hay más votos ({ $votes }) que miembros presentes o con representación ({ $count }).
room-warn-election-votes = Las candidaturas suman { $votes } votos, pero los { $count } miembros presentes o con representación solo pueden dar { $most }.
room-warn-weighted-votes = El recuento tiene { $votes } votos, pero las cooperativas presentes o representadas solo pueden dar { $most }.
room-warn-few-places = Esta elección tiene más plazas por cubrir ({ $places }) que las que están vacantes o se renuevan ({ $count }).
room-warn-many-places = Se renuevan más plazas ({ $count }) de las que cubre esta elección ({ $places }). Las demás quedan vacantes.
room-warn-count = Según las reglas del grupo, estas cifras dan otro resultado.
room-warn-half-count = Un recuento necesita los votos a favor y en contra, aunque sean 0.
room-warn-no-outcome = Falta el resultado del voto de calidad o del sorteo.
room-warn-tie = Queda una plaza sin cubrir. Tras un empate, indica quién ganó el sorteo o el voto de calidad.
room-warn-plurality = Nadie tiene más de la mitad de los votos. Una elección en el sitio pasaría a una segunda vuelta.
fault-room-count = Un recuento debe ser un número entero de 0 a { $most }, pero uno es { $value }.
submit-save-record = Guardar
record-saved = Todo está guardado.
record-saving = Guardando…
record-offline = Aún no se ha guardado. Deja esta pestaña abierta y lo intentará de nuevo.
record-refused = Hay algo sin guardar. Corrige el punto marcado, o elige Guardar para ver por qué.
problem-room-no-vote = La sala no vota este punto en esta reunión.
problem-room-zero-payment = Un pago debe ser mayor que cero. Anota la moción como rechazada.
problem-minutes-outdated = Se anotó algo después de preparar esta acta. Actualiza el acta para añadirlo, y fírmala después.

## Confirming results

room-results-of = Resultados de «{ $title }»
room-results-open = Ver y confirmar los resultados
room-results-back = Volver a los resultados
room-results-about = Confirma lo que decidió la reunión para que surta efecto, aunque votaras en contra.
room-results-unsigned = Los resultados aparecen aquí cuando se firma el acta.
room-no-votes = En la reunión no se votó nada.
room-read-minutes = Leer el acta
room-did-decide = ¿Decidió esto la reunión?
room-did-not-decide = No, no lo decidió
submit-room-confirm = Sí, iniciar la confirmación
submit-room-yes = Sí, confirmarlo
submit-room-no = Votar en contra de confirmarlo
submit-room-recall = Proponer el relevo ahora
room-recall-about = Adelantar el relevo exige la votación que las reglas piden para destituir a un cargo.
room-enter-dues = Introducir las nuevas cuotas
room-step-finished = No hace falta nada más.
room-step-ready = Nadie ha iniciado su confirmación.
room-step-members = Los miembros que han iniciado sesión lo están confirmando.
room-step-office = Esto espera la confirmación de: { $office }.
room-step-waiting = Está confirmado, y surte efecto tras su plazo de espera o su revisión.
room-step-stuck = Está confirmado, pero aún no se ha podido llevar a cabo. La propuesta explica por qué.
room-step-confirmed = Esto ha surtido efecto.
room-step-failed = Esta confirmación terminó sin surtir efecto.
room-step-contradicted = La reunión lo rechazó, pero se ha propuesto en el sitio.
room-step-dues = La tesorería debe introducir las nuevas cuotas.
room-step-sign-in = { $name } debe iniciar sesión antes de ocupar aquí el cargo.
room-step-invite = Una persona elegida debe unirse primero, y se la nombra en una segunda votación. Un miembro con voto tiene que proponer la invitación.
submit-room-invite-winner = Sí, proponer la invitación
room-step-unconfirmed = { $name } se ha unido, y asumirá el cargo cuando dos miembros confirmen quién es.
room-step-not-joined = La invitación de { $name } terminó sin usarse, así que el puesto está vacante.
room-step-occupied-until = La confirmación de { $names } puede empezar el { $day }.
room-step-still-held = Sigue ocupada una plaza que se renovaba.
room-step-occupied = No hay plaza libre para { $names } hasta que alguien dimita o sea destituido.
room-step-obsolete = Esto ya no se aplica, porque el cargo ha desaparecido o se cubrió en una elección posterior.
room-site-result = En el sitio: { $counts }.
room-room-result = En la sala: { $result }
room-confirms = { $count ->
    [one] Esta propuesta confirma la decisión de la reunión, tal como consta en el acta firmada.
   *[other] Esta propuesta confirma { $count } decisiones de la reunión, tal como constan en el acta firmada.
    }
room-replaces = Esta solicitud tiene el título, el beneficiario y el importe de un pago que aprobó la reunión, así que cuenta como su confirmación. La reunión no vio los datos bancarios ni el recibo de esta solicitud.
room-repeats = Esto parece repetir un pago que aprobó la reunión. Si se aprueban los dos, se pagan los dos.
room-shared-about = Una sola propuesta confirma estos resultados:
room-title-elections = Elecciones del { $day }
room-title-admissions = Admisiones del { $day }
room-title-rules = Cambios de reglas del { $day }
room-title-decisions = Decisiones del { $day }
field-room-invitees = Invitar también a las personas elegidas que no han iniciado sesión
hint-room-invitees = Necesitan una invitación para poder ocupar aquí el cargo.
holders-joining = { $count ->
    [one] Entra { $names }.
   *[other] Entran { $names }.
    }
holders-invited = { $count ->
    [one] { $names } recibe una invitación, y asume el cargo después de unirse.
   *[other] { $names } reciben una invitación, y asumen el cargo después de unirse.
    }
holders-somebody = Una persona nueva
holders-staying = { $count ->
    [one] Sigue { $names }.
   *[other] Siguen { $names }.
    }
holders-leaving = { $count ->
    [one] Sale { $names }.
   *[other] Salen { $names }.
    }
holders-without-place = No hay plaza libre para { $names }.
room-held-back = Los cargos salientes siguen hasta que inicien sesión más personas elegidas, porque si no quedaría vacía al menos la mitad de las plazas.
room-asked-to-step-down = Siguen en el cargo, y se les ha pedido que lo dejen: { $names }.
room-needs-upgrade = El software de este grupo solo puede cubrir plazas libres. Tras una actualización, la confirmación también releva a los cargos salientes.
room-step-down-why = Tu plaza se renovaba, y la reunión no te reeligió.
room-see-confirmation = Consulta la propuesta { $number }.
problem-room-result-confirmed = Alguien ya ha propuesto confirmar esta decisión de la reunión, así que no se puede proponer otra vez.
board-outdated-again = Los miembros han cambiado los cargos o las reglas desde que se propuso esto, así que necesita una nueva decisión.
need-propose-again = Proponlo de nuevo
need-step-down = Deja el cargo
room-set-aside = Si un resultado no se va a llevar a cabo
submit-set-aside = Detener los recordatorios
room-is-set-aside = Un cargo ha detenido los recordatorios. Los miembros aún pueden confirmarlo.
problem-room-officers-only = Solo pueden hacerlo la presidencia y la secretaría de la reunión o del grupo.
need-room-minutes = Anota los resultados de una reunión
need-room-confirm = Confirma la decisión de una reunión
need-room-dues = Introduce las cuotas que decidió la reunión
need-room-sign-in = Ayuda a un miembro elegido a iniciar sesión
need-room-waiting = La decisión de una reunión aún no ha surtido efecto

## Electing in the room

election-ballots-room = Elegimos en la sala
election-ballots-about-room = Tres miembros confirman aquí a quienes ganaron, que ocupan el cargo una semana después, salvo que alguien objete y el grupo vote. Vigila que el resultado sea cierto: tres votantes cualesquiera podrían cubrir plazas libres, renovar mandatos o sustituir a quien nombró el consejo. También a cualquier cargo en la última quinta parte de su mandato: 73 días de un año, o 219 de tres. Las elecciones en el sitio no pueden ser secretas, y exigen que vote más de la mitad.
field-room-elections = Elecciones en las reuniones
rules-elects-in-room = Este grupo elige en la sala. Tras la reunión, los miembros confirman en este sitio a quienes ganaron.
hint-room-elections = Tres miembros confirman aquí a quienes ganaron, que ocupan el cargo una semana después, salvo que alguien objete y el grupo vote. Vigila que el resultado sea cierto: tres votantes cualesquiera podrían cubrir plazas libres, renovar mandatos o sustituir a quien nombró el consejo. Las elecciones en el sitio no pueden ser secretas, y exigen que vote más de la mitad.
room-appointment-subject = Un nombramiento surte efecto si nadie objeta
room-appointment-supported = Un acta firmada respalda la propuesta de nombrar a { $names }. Objeta si la reunión no lo decidió.
room-appointment-unsupported = Ningún acta firmada respalda la propuesta de nombrar a { $names }. Objeta si no lo decidió ninguna reunión.
room-unsupported = Ningún acta firmada respalda este nombramiento. Tres votantes pueden aprobarlo si nadie objeta.
problem-rules-room-delegation = Un grupo que elige en la sala no puede permitir la delegación en las decisiones por consentimiento. Un miembro con dos votos delegados podría nombrar cargos.
problem-rules-room-coins = Un grupo que elige en la sala no puede dejar que un cargo gaste monedas. Tres miembros podrían quedarse con el cargo, y con las monedas.
